#include "alertmanager/record_wire.h"

#include "model/wire_reader.h"

#include <algorithm>
#include <cstdint>
#include <string>

namespace halab::alertmanager {

namespace wire_detail {

std::unexpected<Error> refuse(std::string message) { return fail(ErrorKind::InvalidInput, std::move(message)); }

const WireLayout timestampLayout{"Timestamp", {{1, "Seconds", WireField::Kind::Varint}, {2, "Nanos", WireField::Kind::Varint}}};

/// A timestamp that has the right layout: is the instant one that Go's library knows?
Status checkTime(std::string_view bytes)
{
    std::uint64_t seconds = 0, nanos = 0;
    for (model::WireReader reader(bytes, timestampLayout.name); reader.next();) {
        if (reader.tag() >> 3 == 1)
            reader.readVarint(seconds);
        else if (reader.tag() >> 3 == 2)
            reader.readVarint(nanos);
        else
            reader.skip();
    }
    return checkTimestampRange(static_cast<std::int64_t>(seconds), static_cast<std::int32_t>(nanos));
}

Status statusOf(const model::WireReader& reader) { return reader.ok() ? Status{} : refuse(reader.error()); }

Status checkKnown(model::WireReader& reader, const WireField& field)
{
    using Kind = WireField::Kind;
    std::uint64_t number = 0;
    if (field.kind == Kind::Varint || (field.kind == Kind::Varints && reader.hasType(model::WireType::Varint))) {
        reader.varint(field.name, number);
        return statusOf(reader);
    }
    std::string_view inside;
    if (!reader.bytes(field.name, inside))
        return statusOf(reader);
    if (field.kind == Kind::Message)
        return checkWire(inside, *field.message);
    if (field.kind == Kind::Time) {
        HALAB_TRY(checkWire(inside, timestampLayout));
        return checkTime(inside);
    }
    model::WireReader packed(inside, field.name);
    while (field.kind == Kind::Varints && !packed.atEnd())
        packed.readVarint(number);
    return statusOf(packed);
}

} // namespace wire_detail

Status checkTimestampRange(std::int64_t seconds, std::int32_t nanos)
{
    constexpr std::int64_t year1 = -62'135'596'800, year10000 = 253'402'300'800;
    const auto text = "timestamp: &types.Timestamp{Seconds: " + std::to_string(seconds) +
        ",\nNanos: " + std::to_string(nanos) + ",\n}";
    if (seconds < year1)
        return wire_detail::refuse(text + " before 0001-01-01");
    if (seconds >= year10000)
        return wire_detail::refuse(text + " after 10000-01-01");
    if (nanos < 0 || nanos >= 1'000'000'000)
        return wire_detail::refuse(text + ": nanos not in range [0, 1e9)");
    return {};
}

Status checkWire(std::string_view bytes, const WireLayout& layout)
{
    model::WireReader reader(bytes, layout.name);
    while (reader.next()) {
        const auto field = std::ranges::find(layout.fields, reader.field(), &WireField::number);
        if (field == layout.fields.end())
            reader.skip();
        else
            HALAB_TRY(wire_detail::checkKnown(reader, *field));
    }
    return wire_detail::statusOf(reader);
}

const WireLayout& meshSilenceLayout()
{
    using enum WireField::Kind;
    static const WireLayout matcher{"Matcher", {{1, "Type", Varint}, {2, "Name", Bytes}, {3, "Pattern", Bytes}}};
    static const WireLayout set{"MatcherSet", {{1, "Matchers", Message, &matcher}}};
    static const WireLayout annotation{"AnnotationsEntry", {{1, "Key", Bytes}, {2, "Value", Bytes}}};
    static const WireLayout comment{"Comment", {{1, "Author", Bytes}, {2, "Comment", Bytes}, {3, "Timestamp", Time}}};
    static const WireLayout silence{"Silence",
        {{1, "Id", Bytes}, {2, "Matchers", Message, &matcher}, {3, "StartsAt", Time}, {4, "EndsAt", Time},
            {5, "UpdatedAt", Time}, {7, "Comments", Message, &comment}, {8, "CreatedBy", Bytes},
            {9, "Comment", Bytes}, {10, "Annotations", Message, &annotation}, {11, "MatcherSets", Message, &set}}};
    static const WireLayout mesh{"MeshSilence", {{1, "Silence", Message, &silence}, {2, "ExpiresAt", Time}}};
    return mesh;
}

const WireLayout& meshEntryLayout()
{
    using enum WireField::Kind;
    static const WireLayout receiver{
        "Receiver", {{1, "GroupName", Bytes}, {2, "Integration", Bytes}, {3, "Idx", Varint}}};
    static const WireLayout entry{"Entry",
        {{1, "GroupKey", Bytes}, {2, "Receiver", Message, &receiver}, {3, "GroupHash", Bytes}, {4, "Resolved", Varint},
            {5, "Timestamp", Time}, {6, "FiringAlerts", Varints}, {7, "ResolvedAlerts", Varints}}};
    static const WireLayout mesh{"MeshEntry", {{1, "Entry", Message, &entry}, {2, "ExpiresAt", Time}}};
    return mesh;
}

} // namespace halab::alertmanager
