#include "gotemplate/value_json.h"

#include "base/base64.h"
#include "base/json.h"
#include "gotemplate/format.h"

#include <cmath>

namespace halab::gotemplate {

namespace {

/// Writes `value` like Go's json.Marshal. Stores the first error in `failure`.
void writeJson(json::Writer& out, const Value& value, std::string& failure)
{
    if (value.isNil()) {
        out.null();
    } else if (const auto* b = value.as<bool>()) {
        out.boolean(*b);
    } else if (const auto* i = value.as<std::int64_t>()) {
        out.integer(*i);
    } else if (const auto* d = value.as<double>()) {
        if (!std::isfinite(*d) && failure.empty())
            failure = "json: unsupported value: " + formatValue(value);
        out.number(std::isfinite(*d) ? *d : 0);
    } else if (const auto* s = value.as<std::string>()) {
        out.string(*s);
    } else if (const auto* time = value.as<GoTime>()) {
        const auto year = CivilTime(*time).year;
        if ((year < 0 || year > 9999) && failure.empty())
            failure =
                "json: error calling MarshalJSON for type time.Time: Time.MarshalJSON: year outside of range [0,9999]";
        out.string(rfc3339Text(*time));
    } else if (value.list() != nullptr && value.type()->element == &types::uint8) {
        std::string bytes;
        for (const auto& item : value.list()->items)
            bytes += static_cast<char>(*item.as<std::int64_t>());
        out.string(base64Encode(bytes));
    } else if (value.list() != nullptr) {
        out.beginArray();
        for (const auto& item : value.list()->items)
            writeJson(out, item, failure);
        out.endArray();
    } else if (value.mapping() != nullptr) {
        out.beginObject();
        for (const auto& [key, item] : value.mapping()->entries) {
            out.key(key);
            writeJson(out, item, failure);
        }
        out.endObject();
    } else if (const auto* fields = value.structure()) {
        const auto type = value.pointedTo();
        out.beginObject();
        for (std::size_t i = 0; i < fields->fields.size() && i < type.type()->fields.size(); ++i) {
            out.key(type.type()->jsonNames.empty() ? type.type()->fields[i] : type.type()->jsonNames[i]);
            writeJson(out, fields->fields[i], failure);
        }
        out.endObject();
    }
}

} // namespace

Result<std::string> marshalJson(const Value& value)
{
    json::Writer out;
    std::string failure;
    writeJson(out, value, failure);
    if (!failure.empty())
        return fail(ErrorKind::InvalidInput, std::move(failure));
    return out.take();
}

} // namespace halab::gotemplate
