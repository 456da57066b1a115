import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.nio.file.*;
import java.util.*;
import org.apache.avro.*;
import org.apache.avro.generic.*;
import org.apache.avro.io.*;

/**
 * Adds Apache Avro's answers to each JSON line of a file. A valid "schema" gets "reads": for each valid schema of the
 * file as the writer, "+" or the initial of the first incompatibility. A "datum" gets its plain and its blocked binary
 * encoding. "connect", the value that the model should decode, is passed through.
 */
public class Avro {
  public static void main(String[] arguments) throws Exception {
    var valid = new ArrayList<Map.Entry<ObjectNode, Schema>>();
    for (String text : Files.readAllLines(Path.of(arguments[0]))) {
      var line = (ObjectNode) new ObjectMapper().readTree(text);
      try {
        valid.add(Map.entry(line, new Schema.Parser().parse(line.get("schema").toString())));
      } catch (AvroRuntimeException invalid) {
        System.out.println(line);
      }
    }
    for (var reader : valid) {
      var reads = new StringBuilder();
      for (var writer : valid) {
        var found = SchemaCompatibility.checkReaderWriterCompatibility(reader.getValue(), writer.getValue())
            .getResult().getIncompatibilities();
        reads.append(found.isEmpty() ? '+' : found.get(0).getType().name().charAt(0));
      }
      if (reader.getKey().has("datum")) encode(reader.getKey(), reader.getValue());
      System.out.println(reader.getKey().put("reads", reads.toString()));
    }
  }

  static void encode(ObjectNode line, Schema schema) throws Exception {
    Object datum = new GenericDatumReader<>(schema)
        .read(null, DecoderFactory.get().jsonDecoder(schema, line.get("datum").toString()));
    var encodings = line.putArray("encodings");
    var out = new ByteArrayOutputStream();
    var factory = EncoderFactory.get();
    for (Encoder encoder : List.of(factory.binaryEncoder(out, null), factory.blockingBinaryEncoder(out, null))) {
      new GenericDatumWriter<>(schema).write(datum, encoder);
      encoder.flush();
      encodings.add(out.toByteArray());
      out.reset();
    }
  }
}
