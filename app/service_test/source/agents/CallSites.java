// Prints the stack of each send, offset commit and write to a socket. See ../agents.h.
// It needs only Java 8, and no bytecode library: newer JDKs have dropped theirs.
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;

public final class CallSites implements ClassFileTransformer {
  /** A class, a pattern for its methods, and their kind. Some libraries write on another thread. */
  private static final String[][] WATCHED = {
    {"org/apache/kafka/clients/producer/KafkaProducer", "doSend", "send"},
    {"org/apache/kafka/clients/consumer/KafkaConsumer", "commitSync|commitAsync", "commit"},
    {"org/apache/kafka/clients/consumer/KafkaConsumer", "subscribe", "subscribe"},
    {"org/apache/kafka/clients/consumer/KafkaShareConsumer", "acknowledge|commitSync|commitAsync", "commit"},
    {"org/apache/kafka/clients/consumer/KafkaShareConsumer", "subscribe", "subscribe"},
    {"org/hibernate/internal/SessionImpl", "persist|merge|remove|save|saveOrUpdate", "store"},
    {"io/lettuce/core/RedisChannelHandler", "dispatch", "call"},
    {"jdk/internal/net/http/HttpClientImpl", "send|sendAsync", "call"},
    {"sun/nio/ch/NioSocketImpl", "write", "call"},
    {"sun/nio/ch/SocketChannelImpl", "write|blockingWriteFully", "call"},
    {"java/net/SocketOutputStream", "socketWrite", "call"}};
  private static final FileOutputStream OUT = new FileOutputStream(FileDescriptor.err);

  public static void premain(String argument, Instrumentation instrumentation) {
    instrumentation.addTransformer(new CallSites());
  }

  public static void note(String kind) throws IOException {
    StringBuilder line = new StringBuilder("logquake-site ").append(kind);
    // A framework subscribes far below main(), whose line says nothing about the consumer.
    int left = kind.equals("subscribe") ? 5 : Integer.MAX_VALUE;
    for (StackTraceElement frame : new Throwable().getStackTrace()) {
      if (--left < 0) break;
      String name = frame.getClassName();
      int dot = name.lastIndexOf('.');
      if (frame.getLineNumber() <= 0 || name.startsWith("java.") || name.equals("CallSites")) continue;
      line.append('\t').append(name.substring(0, dot + 1).replace('.', '/')).append(frame.getFileName());
      line.append(':').append(frame.getLineNumber());
    }
    OUT.write(line.append('\n').toString().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] code) {
    byte[] changed = null;
    try {
      for (String[] watched : WATCHED) {
        if (watched[0].equals(name)) changed = new Wrapper(changed == null ? code : changed).wrap(watched[1], watched[2]);
      }
    } catch (IOException unknownFormat) {
      return null;  // the class stays as it is, and its steps get no line
    }
    return changed;
  }

  /**
   * Renames methods, and gives each name to a new method that calls note() and then the old one.
   * The new code has no branch, so it needs no stack map. Source: JVMS, chapter 4.
   */
  private static final class Wrapper {
    private final byte[] original;
    private final DataInputStream in;
    private final Map<Integer, String> texts = new HashMap<>();
    private final ByteArrayOutputStream addedConstants = new ByteArrayOutputStream();
    private final DataOutputStream constants = new DataOutputStream(addedConstants);
    private int constantCount;

    Wrapper(byte[] code) {
      original = code;
      in = new DataInputStream(new ByteArrayInputStream(code));
    }

    byte[] wrap(String pattern, String kind) throws IOException {
      readConstants();
      int constantsEnd = position();
      in.skipBytes(2);
      int self = in.readUnsignedShort();
      in.skipBytes(2);
      in.skipBytes(2 * in.readUnsignedShort());  // interfaces
      for (int fields = in.readUnsignedShort(); fields > 0; --fields) skipMember();
      int methodsStart = position();
      int count = in.readUnsignedShort();
      int added = 0;
      ByteArrayOutputStream methodBytes = new ByteArrayOutputStream();
      DataOutputStream methods = new DataOutputStream(methodBytes);
      for (int left = count; left > 0; --left) {
        int start = position();
        skipMember();
        int flags = shortAt(start);
        String name = texts.get(shortAt(start + 2));
        boolean isPlain = (flags & 0x548) == 0;  // not static, bridge, native or abstract
        if (isPlain && name.matches(pattern)) {
          int hidden = text(name + "$wrapped");
          writeWrapper(methods, start, reference(10, self, reference(12, hidden, shortAt(start + 4))), kind);
          methods.writeShort(flags & ~5 | 2);  // private
          methods.writeShort(hidden);
          start += 4;
          ++added;
        }
        methods.write(original, start, position() - start);
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      DataOutputStream out = new DataOutputStream(bytes);
      out.write(original, 0, 8);
      out.writeShort(constantCount);
      out.write(original, 10, constantsEnd - 10);
      addedConstants.writeTo(out);
      out.write(original, constantsEnd, methodsStart - constantsEnd);
      out.writeShort(count + added);
      methodBytes.writeTo(out);
      out.write(original, position(), in.available());
      return bytes.toByteArray();
    }

    private void writeWrapper(DataOutputStream methods, int method, int target, String kind) throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      DataOutputStream code = new DataOutputStream(bytes);
      code.write(0x13);  // ldc_w
      code.writeShort(reference(8, text(kind)));
      code.write(0xb8);  // invokestatic
      int note = reference(12, text("note"), text("(Ljava/lang/String;)V"));
      code.writeShort(reference(10, reference(7, text("CallSites")), note));
      // "(I[BLjava/lang/String;)Z" becomes "AIAA)I": `this`, and a letter for each kind of value.
      String types = texts.get(shortAt(method + 4)).replaceAll("\\[*L[^;]*;|\\[+.|\\(", "A").replaceAll("[ZBCS]", "I");
      int slots = 0;
      for (char type : types.substring(0, types.indexOf(')')).toCharArray()) {
        code.write(0x15 + "IJFDA".indexOf(type));  // iload to aload
        code.write(slots);
        slots += type == 'J' || type == 'D' ? 2 : 1;
      }
      code.write(0xb7);  // invokespecial
      code.writeShort(target);
      code.write(0xac + "IJFDAV".indexOf(types.charAt(types.length() - 1)));  // ireturn to return
      methods.write(original, method, 6);
      methods.writeShort(1);  // attributes
      methods.writeShort(text("Code"));
      methods.writeInt(12 + bytes.size());
      methods.writeShort(slots + 1);  // stack
      methods.writeShort(slots);
      methods.writeInt(bytes.size());
      bytes.writeTo(methods);
      methods.writeInt(0);  // neither handlers nor attributes
    }

    private void readConstants() throws IOException {
      final int[] sizes = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};  // by tag
      in.skipBytes(8);
      constantCount = in.readUnsignedShort();
      for (int index = 1; index < constantCount; ++index) {
        int tag = in.readUnsignedByte();
        if (tag >= sizes.length) throw new IOException("unknown constant");
        if (tag == 1) texts.put(index, in.readUTF());
        in.skipBytes(sizes[tag]);
        if (sizes[tag] == 8) ++index;
      }
    }

    private void skipMember() throws IOException {
      in.skipBytes(6);
      for (int attributes = in.readUnsignedShort(); attributes > 0; --attributes) {
        in.skipBytes(2);
        in.skipBytes(in.readInt());
      }
    }

    private int text(String value) throws IOException {
      constants.write(1);
      constants.writeUTF(value);
      return constantCount++;
    }

    /** Tags: 7 class, 8 string, 10 method, 12 name and type. */
    private int reference(int tag, int... parts) throws IOException {
      constants.write(tag);
      for (int part : parts) constants.writeShort(part);
      return constantCount++;
    }

    private int position() throws IOException {
      return original.length - in.available();
    }

    private int shortAt(int at) {
      return (original[at] & 0xff) << 8 | original[at + 1] & 0xff;
    }
  }
}
