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
    MemberReader(const Traits& traits, std::string structName)
        : m_traits(traits)
        , m_structName(std::move(structName))
    {
    }

    /// Returns true if the JSON key `member` matches `field`. If so, errors of the following read() name this field.
    bool matchField(std::string_view member, const char* field)
    {
        if (!matchesGoField(member, field))
            return false;
        m_currentField = m_traits.usesJsonV2 ? member : field;
        return true;
    }

    // These decode `value` into `out`, or record an error. A JSON null leaves `out` unchanged.

    template <class Text> void read(const JsonValue& value, Text& out)
    {
        if (checkType(value, value.isString(), "string"))
            out = value.text();
    }
    void read(const JsonValue& value, bool& out)
    {
        if (checkType(value, value.isBoolean(), "bool"))
            out = value.boolOr(out);
    }
    void read(const JsonValue& value, ZonedTime& out)
    {
        if (!checkCustomType(value))
            return;
        if (const auto parsed = parseDateTime(value.text(), m_traits))
            out = *parsed;
        else
            recordError(parsed.error().message);
    }
    void readUri(const JsonValue& value, std::string& out)
    {
        if (checkCustomType(value))
            out = value.text();
    }

    /// Reads the JSON object `value` as a label set and appends the labels to `out`. Appending merges the label sets if
    /// their JSON key occurs twice. A JSON null clears `out`.
    void read(const JsonValue& value, std::vector<model::Labels::View>& out)
    {
        if (value.isNull())
            return out.clear();
        if (!checkType(value, value.isObject(), "models.LabelSet"))
            return;
        value.forEachMember([&](std::string_view name, const JsonValue& member) {
            if (!member.isNull() && !member.isString())
                recordError(formatTypeError(member, "string", name));
            out.emplace_back(name, member.text());
        });
    }

    /// Stores `message`, unless an earlier error is already stored.
    void recordError(std::string message)
    {
        if (m_error.empty())
            m_error = std::move(message);
    }
    const std::string& error() const { return m_error; }

private:
    /// Records a type error unless `isOfType` is true or `value` is null. `type` names the expected type. Returns
    /// `isOfType`.
    bool checkType(const JsonValue& value, bool isOfType, const char* type)
    {
        if (!isOfType && !value.isNull())
            recordError(formatTypeError(value, type));
        return isOfType;
    }
    /// Returns true if `value`, a timestamp or URI, is a JSON string. Any other value except null records a type error.
    /// With encoding/json v2 that error does not name the field, because these Go types have their own unmarshaler.
    bool checkCustomType(const JsonValue& value)
    {
        if (m_traits.usesJsonV2 && !value.isNull() && !value.isString())
            recordError("json: cannot unmarshal " + goKindName(value) + " into Go value of type string");
        return checkType(value, value.isString(), "string");
    }
    std::string formatTypeError(
        const JsonValue& value, const char* type, std::optional<std::string_view> member = {}) const
    {
        auto text = "json: cannot unmarshal " + goKindName(value) + " into Go struct field " + m_structName + ".";
        text += m_currentField;
        if (member && m_traits.usesJsonV2) {
            text += '.';
            for (const char c : *member) // Escaped as in a JSON pointer.
                text += c == '~' ? "~0" : c == '/' ? "~1" : std::string(1, c);
        }
        return text + " of type " + type;
    }

    const Traits& m_traits;
    std::string m_structName;
    std::string_view m_currentField;
    std::string m_error;
};

/// Returns an error response if `body` is empty or invalid JSON, otherwise std::nullopt.
inline std::optional<http::Response> validateBody(const JsonBody& body, const char* name)
{
    if (!body.error().empty())
        return parseError(name, body.error());
    if (body.isEmpty())
        return validationError(requiredMissing, std::string(name) + " in body is required");
    return std::nullopt;
}

/// Returns the error response for a missing required field.
inline std::unexpected<http::Response> missingFieldError(const std::string& path)
{
    return std::unexpected(validationError(requiredMissing, path + " in body is required"));
}

} // namespace halab::alertmanager::api
