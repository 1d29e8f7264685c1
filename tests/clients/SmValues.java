import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.*;
import java.util.*;
import org.bouncycastle.crypto.engines.SM2Engine;

/** Prints what Bouncy Castle makes of tests/golden/sm/values.txt: two public keys, two plaintexts and a seed. */
class SmValues {
  public static void main(String[] words) throws Exception {
    var hex = HexFormat.of();
    var values = new HashMap<String, byte[]>();
    for (String line : Files.readAllLines(Path.of(words[0]))) values.put(line.split(" ")[0], hex.parseHex(line.split(" ")[1]));
    byte[] seed = values.get("seed");
    var owner = BaolianSmClient.privateKey(seed, "sm2 seal");
    System.out.println(BaolianSmClient.publicKey(BaolianSmClient.privateKey(seed, "sm2 sign"), 3));
    System.out.println(BaolianSmClient.publicKey(owner, 5));
    System.out.println(hex.formatHex(BaolianSmClient.decrypt(seed, "record".getBytes(UTF_8), values.get("stream"))));
    byte[] box = values.get("box");
    var sm2 = new SM2Engine(SM2Engine.Mode.C1C3C2);
    sm2.init(false, owner);
    byte[] key = sm2.processBlock(box, 0, 129);
    System.out.println(hex.formatHex(BaolianSmClient.decrypt(key, Arrays.copyOf(box, 129), Arrays.copyOfRange(box, 129, box.length))));
    System.out.println(hex.formatHex(BaolianSmClient.openKeystore(values.get("keystore"), "passphrase").get("member")));
  }
}
