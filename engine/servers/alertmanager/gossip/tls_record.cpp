#include "alertmanager/gossip/tls_record.h"

#include "model/wire_reader.h"
#include "model/wire_writer.h"

#include <cstdint>

namespace halab::alertmanager {

namespace {

constexpr std::string_view tlsRecordVersion = "v0.1.0";
constexpr std::size_t lengthBytes = 4;

Result<TlsRecord> decodeMessage(std::string_view message)
{
    model::WireReader reader(message, "MemberlistMessage");
    TlsRecord record;
    std::string_view version, from, packet;
    std::uint64_t kind = 0;
    for (std::uint64_t tag = 0; !reader.atEnd() && reader.readVarint(tag);) {
        switch (tag) {
        case 1 << 3 | 2:
            reader.readLength(version);
            break;
        case 2 << 3 | 0:
            reader.readVarint(kind);
            break;
        case 3 << 3 | 2:
            reader.readLength(from);
            break;
        case 4 << 3 | 2:
            reader.readLength(packet);
            break;
        default:
            reader.skipValue(model::wireTypeOf(tag));
        }
    }
    if (!reader.ok())
        return fail(ErrorKind::InvalidInput, "error parsing message");
    if (version != tlsRecordVersion)
        return fail(ErrorKind::InvalidInput, "tls memberlist message version incompatible");
    if (kind > static_cast<std::uint64_t>(TlsRecord::Kind::Packet))
        return fail(ErrorKind::InvalidInput, "could not read from either stream or packet channel");
    record.kind = static_cast<TlsRecord::Kind>(kind);
    record.from = from;
    record.packet = packet;
    return record;
}

} // namespace

std::string encodeTlsRecord(const TlsRecord& record)
{
    std::string message;
    model::WireWriter writer(message);
    writer.writeString(1, tlsRecordVersion);
    writer.writeUint64(2, static_cast<std::uint64_t>(record.kind));
    writer.writeString(3, record.from);
    writer.writeString(4, record.packet);
    std::string out;
    for (std::size_t i = 0; i < lengthBytes; ++i)
        out += static_cast<char>(message.size() >> (8 * i) & 0xFF);
    return out + message;
}

Result<std::optional<TlsRecord>> takeTlsRecord(std::string& buffer)
{
    if (buffer.size() < lengthBytes)
        return std::nullopt;
    std::size_t length = 0;
    for (std::size_t i = 0; i < lengthBytes; ++i)
        length |= static_cast<std::size_t>(static_cast<unsigned char>(buffer[i])) << (8 * i);
    if (length > tlsRecordBytesMax)
        return fail(ErrorKind::Limit, "record of " + std::to_string(length) + " bytes is too long");
    if (buffer.size() < lengthBytes + length)
        return std::nullopt;
    auto record = decodeMessage(std::string_view(buffer).substr(lengthBytes, length));
    HALAB_TRY(record);
    buffer.erase(0, lengthBytes + length);
    return std::optional(std::move(*record));
}

} // namespace halab::alertmanager
