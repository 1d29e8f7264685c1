import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.*;
import java.net.URI;
import java.net.http.*;
import java.nio.*;
import java.nio.file.*;
import java.security.*;
import java.security.cert.*;
import java.security.spec.*;
import java.time.Duration;
import java.util.*;
import javax.net.ssl.*;

/** Signed requests with Java 17 or newer. It needs no library; see docs/integrate/start.md. */
public class BaolianClient {
  static final HexFormat HEX = HexFormat.of();
  private final SecureRandom random = new SecureRandom();
  private final Properties member;
  private final HttpClient http;

  /** Takes the content of a key file. */
  public BaolianClient(Properties member) throws GeneralSecurityException {
    this.member = member;
    var tls = SSLContext.getInstance("TLSv1.3");
    tls.init(null, new TrustManager[] {new OneCertificate(bytes("fingerprint"))}, null);
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
  }

  public String authorization(String method, String target, byte[] body, long time, byte[] nonce) throws GeneralSecurityException {
    byte[] described = join(text(method), text(target), digest(body), little(8).putLong(time).array(), nonce, bytes("fingerprint"));
    byte[] signed = join("baolian1".getBytes(UTF_8), new byte[] {12}, bytes("chain_id"), new byte[8], digest(described));
    return "Baolian key=" + member.getProperty("key") + ", time=" + time + ", nonce=" + HEX.formatHex(nonce)
        + ", signature=" + HEX.formatHex(sign(bytes("seed"), signed));
  }

  protected byte[] digest(byte[] data) throws GeneralSecurityException {
    return sha256(data);
  }

  protected byte[] sign(byte[] seed, byte[] message) throws GeneralSecurityException {
    var ed25519 = Signature.getInstance("Ed25519");
    ed25519.initSign(KeyFactory.getInstance("Ed25519").generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed)));
    ed25519.update(message);
    return ed25519.sign();
  }

  public HttpResponse<String> ask(String method, String target, byte[] body) throws GeneralSecurityException, IOException, InterruptedException {
    byte[] nonce = new byte[16];
    random.nextBytes(nonce);
    var request = HttpRequest.newBuilder(URI.create(member.getProperty("api") + target))
        .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
        .header("Authorization", authorization(method, target, body, System.currentTimeMillis(), nonce))
        .timeout(Duration.ofSeconds(70));
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
  }

  public static void main(String[] arguments) throws Exception {
    if (arguments.length < 3) {
      System.err.println("usage: java BaolianClient.java KEY_FILE METHOD TARGET [BODY_FILE]");
      System.exit(2);
    }
    var member = new Properties();
    member.load(new StringReader(Files.readString(Path.of(arguments[0]))));
    new BaolianClient(member).printAnswer(arguments);
  }

  /** Sends the request of a command line, and ends the program. */
  void printAnswer(String[] arguments) throws Exception {
    byte[] body = arguments.length > 3 ? Files.readAllBytes(Path.of(arguments[3])) : new byte[0];
    var answer = ask(arguments[1], arguments[2], body);
    new PrintStream(System.out, true, UTF_8).println(answer.body());
    System.exit(answer.statusCode() == 200 ? 0 : 1);
  }

  /** No authority signed the node's certificate, so its fingerprint is compared. */
  private record OneCertificate(byte[] fingerprint) implements X509TrustManager {
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
      if (!Arrays.equals(sha256(chain[0].getEncoded()), fingerprint)) throw new CertificateException("this is not the node of the profile");
    }

    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
      throw new CertificateException("only for connections to a node");
    }

    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  private byte[] bytes(String name) {
    return HEX.parseHex(member.getProperty(name));
  }

  private static byte[] sha256(byte[] data) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(data);
    } catch (NoSuchAlgorithmException error) {
      throw new IllegalStateException(error);
    }
  }

  static ByteBuffer little(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static byte[] text(String value) {
    byte[] utf8 = value.getBytes(UTF_8);
    return little(4 + utf8.length).putInt(utf8.length).put(utf8).array();
  }

  static byte[] join(byte[]... parts) {
    var out = new ByteArrayOutputStream();
    for (byte[] part : parts) out.writeBytes(part);
    return out.toByteArray();
  }
}
