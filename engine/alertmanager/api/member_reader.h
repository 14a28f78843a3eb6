#pragma once

// Decodes API v2 request bodies the way Go's encoding/json fills upstream Alertmanager's generated types.

#include "alertmanager/api/answers.h"
#include "alertmanager/api/datetime.h"
#include "alertmanager/json/json_body.h"
#include "model/labels.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::alertmanager::api {

/// Decodes the members of a JSON object one at a time, as Go does, and remembers the first error.
class MemberReader {
public:
    /// `structName` is the object's name in error messages, such as "Alert" or "Silence".
    MemberReader(const Traits& traits, std::string owner)
        : m_traits(traits)
        , m_owner(std::move(owner))
    {
    }

    /// Returns true if the JSON key `member` matches `field`. If so, errors of the following read() name this field.
    bool isAt(std::string_view member, const char* field)
    {
        if (!isField(member, field))
            return false;
        m_field = m_traits.readsJsonV2 ? member : field;
        return true;
    }

    // These decode `value` into `out`, or record an error. A JSON null leaves `out` unchanged.

    template <class Text> void read(const JsonValue& value, Text& out)
    {
        if (fits(value, value.isString(), "string"))
            out = value.text();
    }
    void read(const JsonValue& value, bool& out)
    {
        if (fits(value, value.isBoolean(), "bool"))
            out = value.boolOr(out);
    }
    void read(const JsonValue& value, ZonedTime& out)
    {
        if (!fitsOwnType(value))
            return;
        if (const auto parsed = parseDateTime(value.text(), m_traits))
            out = *parsed;
        else
            complain(parsed.error().message);
    }
    void readUri(const JsonValue& value, std::string& out)
    {
        if (fitsOwnType(value))
            out = value.text();
    }

    /// Appends the labels in `value` to `out`, so that repeated members are merged. A JSON null clears `out`.
    void read(const JsonValue& value, std::vector<model::Labels::View>& out)
    {
        if (value.isNull())
            return out.clear();
        if (!fits(value, value.isObject(), "models.LabelSet"))
            return;
        value.eachMember([&](std::string_view name, const JsonValue& member) {
            if (!member.isNull() && !member.isString())
                complain(mismatch(member, "string", name));
            out.emplace_back(name, member.text());
        });
    }

    /// Stores `message`, unless an earlier error is already stored.
    void complain(std::string why)
    {
        if (m_complaint.empty())
            m_complaint = std::move(why);
    }
    const std::string& complaint() const { return m_complaint; }

private:
    /// Returns `isOfType`. Records a type error if it is false and `value` is not null.
    bool fits(const JsonValue& value, bool isOfType, const char* type)
    {
        if (!isOfType && !value.isNull())
            complain(mismatch(value, type));
        return isOfType;
    }
    /// Checks that a timestamp or URI is a string. These Go types have their own unmarshaler, so the error of
    /// encoding/json v2 does not name the field.
    bool fitsOwnType(const JsonValue& value)
    {
        if (m_traits.readsJsonV2 && !value.isNull() && !value.isString())
            complain("json: cannot unmarshal " + goKind(value) + " into Go value of type string");
        return fits(value, value.isString(), "string");
    }
    std::string mismatch(const JsonValue& value, const char* type, std::optional<std::string_view> member = {}) const
    {
        auto text = "json: cannot unmarshal " + goKind(value) + " into Go struct field " + m_owner + ".";
        text += m_field;
        if (member && m_traits.readsJsonV2) {
            text += '.';
            for (const char c : *member) // Escaped as in a JSON pointer.
                text += c == '~' ? "~0" : c == '/' ? "~1" : std::string(1, c);
        }
        return text + " of type " + type;
    }

    const Traits& m_traits;
    std::string m_owner;
    std::string_view m_field;
    std::string m_complaint;
};

/// Returns an error response if `body` is empty or invalid JSON, otherwise std::nullopt.
inline std::optional<http::Response> refusalOf(const JsonBody& body, const char* name)
{
    if (!body.complaint().empty())
        return parseError(name, body.complaint());
    if (body.isEmpty())
        return validationError(requiredMissing, std::string(name) + " in body is required");
    return std::nullopt;
}

/// Returns the error response for a missing required field.
inline tl::unexpected<http::Response> missing(const std::string& path)
{
    return tl::unexpected(validationError(requiredMissing, path + " in body is required"));
}

} // namespace halab::alertmanager::api
