import java.util.*;

/** Prints the header of each METHOD TARGET HEX_BODY, with the inputs of docs/reference/request-vectors.md. */
class Vectors {
  public static void main(String[] words) throws Exception {
    var hex = HexFormat.of();
    byte[] counted = new byte[96];
    for (int i = 0; i < counted.length; ++i) counted[i] = (byte) i;
    var member = new Properties();
    member.putAll(Map.of("key", "0103a107bff3ce10be1d70dd18e74bc09967e4d6309ba50d5f1ddc8664125531b8", "seed", hex.formatHex(counted, 0, 32),
        "chain_id", hex.formatHex(counted, 32, 64), "fingerprint", hex.formatHex(counted, 64, 96)));
    var client = new BaolianClient(member);
    for (int i = 0; i < words.length; i += 3) {
      System.out.println(client.authorization(words[i], words[i + 1], hex.parseHex(words[i + 2]), 1700000000123L, Arrays.copyOf(counted, 16)));
    }
  }
}
