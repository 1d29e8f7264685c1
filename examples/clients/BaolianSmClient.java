import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.*;
import java.math.BigInteger;
import java.nio.*;
import java.nio.file.*;
import java.security.*;
import java.util.*;
import java.util.regex.Pattern;
import javax.crypto.*;
import javax.crypto.spec.*;
import org.bouncycastle.asn1.gm.GMNamedCurves;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.*;
import org.bouncycastle.crypto.signers.*;
import org.bouncycastle.jce.provider.BouncyCastleProvider;

/** Signed requests in a network of the suite sm, with Bouncy Castle; see docs/integrate/start.md. */
public final class BaolianSmClient extends BaolianClient {
  private static final Provider SM = new BouncyCastleProvider();
  private static final ECDomainParameters CURVE = new ECDomainParameters(GMNamedCurves.getByName("sm2p256v1"));

  public BaolianSmClient(Path profile) throws GeneralSecurityException, IOException {
    super(memberOf(profile));
  }

  @Override
  protected byte[] digest(byte[] data) throws GeneralSecurityException {
    return MessageDigest.getInstance("SM3", SM).digest(data);
  }

  @Override
  protected byte[] sign(byte[] seed, byte[] message) throws GeneralSecurityException {
    var signer = new SM2Signer(PlainDSAEncoding.INSTANCE);
    signer.init(true, new ParametersWithID(privateKey(seed, "sm2 sign"), "1234567812345678".getBytes(UTF_8)));
    signer.update(message, 0, message.length);
    try {
      return signer.generateSignature();
    } catch (CryptoException error) {
      throw new SignatureException(error);
    }
  }

  public static void main(String[] arguments) throws Exception {
    if (arguments.length < 3) {
      System.err.println("usage: java BaolianSmClient PROFILE METHOD TARGET [BODY_FILE]");
      System.exit(2);
    }
    new BaolianSmClient(Path.of(arguments[0])).printAnswer(arguments);
  }

  /** A profile has only plain texts. Use your own JSON library if a file's name needs an escape. */
  private static Properties memberOf(Path profile) throws GeneralSecurityException, IOException {
    var out = new Properties();
    Pattern.compile("\"(\\w+)\"\\s*:\\s*\"([^\"]*)\"").matcher(Files.readString(profile)).results()
        .forEach(field -> out.setProperty(field.group(1), field.group(2)));
    if (!out.containsKey("passphrase_file")) throw new IOException(profile + " names no passphrase_file");
    String passphrase = Files.readAllLines(profile.resolveSibling(out.getProperty("passphrase_file"))).get(0);
    byte[] seed = openKeystore(Files.readAllBytes(profile.resolveSibling(out.getProperty("keystore"))), passphrase).get("member");
    out.setProperty("seed", HEX.formatHex(seed));
    out.setProperty("key", publicKey(privateKey(seed, "sm2 sign"), 3));
    return out;
  }

  /** The secrets in a keystore, by name (formats.md, Keystore). */
  static Map<String, byte[]> openKeystore(byte[] file, String passphrase) throws GeneralSecurityException {
    if (file[0] != 2) throw new KeyStoreException("this keystore is not of the suite sm; use BaolianClient");
    int[] cost = Map.of(1, new int[] {3, 256 << 10}, 2, new int[] {2, 64 << 10}, 3, new int[] {1, 8}).get((int) file[1]);
    var argon2 = new Argon2BytesGenerator();
    argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id).withSalt(Arrays.copyOfRange(file, 2, 18))
        .withIterations(cost[0]).withMemoryAsKB(cost[1]).build());
    byte[] key = new byte[32];
    argon2.generateBytes(passphrase.getBytes(UTF_8), key);
    var entries = ByteBuffer.wrap(decrypt(key, Arrays.copyOf(file, 18), Arrays.copyOfRange(file, 18, file.length)));
    var out = new HashMap<String, byte[]>();
    for (int left = entries.order(ByteOrder.LITTLE_ENDIAN).getInt(); left > 0; --left) {
      out.put(new String(nextBytes(entries), UTF_8), nextBytes(entries));
    }
    return out;
  }

  /** A stream: nonce, body and tag (formats.md, Suites). */
  static byte[] decrypt(byte[] key, byte[] associated, byte[] stream) throws GeneralSecurityException {
    byte[] nonce = Arrays.copyOf(stream, 24);
    byte[] body = Arrays.copyOfRange(stream, 24, stream.length - 32);
    byte[] tag = hmac(hmac(key, "mac".getBytes(UTF_8), nonce), little(8).putLong(associated.length).array(), associated, body);
    if (!MessageDigest.isEqual(tag, Arrays.copyOfRange(stream, stream.length - 32, stream.length))) {
      throw new AEADBadTagException("wrong passphrase, or the file was changed");
    }
    var sm4 = Cipher.getInstance("SM4/CTR/NoPadding", SM);
    sm4.init(Cipher.DECRYPT_MODE, new SecretKeySpec(hmac(key, "enc".getBytes(UTF_8), nonce), 0, 16, "SM4"), new IvParameterSpec(new byte[16]));
    return sm4.doFinal(body);
  }

  static ECPrivateKeyParameters privateKey(byte[] seed, String label) throws GeneralSecurityException {
    byte[] wide = join(hmac(seed, label.getBytes(UTF_8), new byte[] {1}), hmac(seed, label.getBytes(UTF_8), new byte[] {2}));
    return new ECPrivateKeyParameters(new BigInteger(1, wide).mod(CURVE.getN().subtract(BigInteger.TWO)).add(BigInteger.ONE), CURVE);
  }

  /** The key begins with evenByte if y is even, and with the next number otherwise. */
  static String publicKey(ECPrivateKeyParameters key, int evenByte) {
    byte[] point = CURVE.getG().multiply(key.getD()).getEncoded(true);
    point[0] = (byte) (evenByte + point[0] % 2);
    return HEX.formatHex(point);
  }

  private static byte[] hmac(byte[] key, byte[]... parts) throws GeneralSecurityException {
    var mac = Mac.getInstance("HMAC-SM3", SM);
    mac.init(new SecretKeySpec(key, "HMAC-SM3"));
    return mac.doFinal(join(parts));
  }

  private static byte[] nextBytes(ByteBuffer entries) {
    byte[] out = new byte[entries.getInt()];
    entries.get(out);
    return out;
  }
}
