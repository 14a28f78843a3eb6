#pragma once

// Validates and parses a JSON request body in one pass, as Go's decoder does. All values are stored in one flat vector,
// and most strings point into the body, so 64 posted alerts cost only a few allocations.

#include "alertmanager/traits.h"

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager::api {

/// A value in a JsonBody's flat vector. The children of an array or object directly follow it; a member is stored as
/// its name, then its value.
class JsonValue {
public:
    enum class Kind : std::uint8_t { Null, Boolean, Number, String, Array, Object };

    JsonValue() = default;

    bool isNull() const { return m_kind == Kind::Null; }
    bool isBoolean() const { return m_kind == Kind::Boolean; }
    bool isString() const { return m_kind == Kind::String; }
    bool isArray() const { return m_kind == Kind::Array; }
    bool isObject() const { return m_kind == Kind::Object; }
    /// Returns the decoded text of a string, or an empty string for other kinds.
    std::string_view text() const { return isString() ? m_text : std::string_view(); }
    /// Returns the JSON source text of a value that is not a string.
    std::string_view rawText() const { return m_text; }
    bool boolOr(bool fallback) const { return isBoolean() ? m_text == "true" : fallback; }

    /// Calls `visit` with each element of an array. Does nothing for other kinds.
    template <class Visitor> void forEachItem(Visitor visit) const
    {
        if (isArray())
            for (const auto* item = this + 1; item != this + m_subtreeSize; item += item->m_subtreeSize)
                visit(*item);
    }
    /// Calls `visit` with the name and value of each member of an object, in source order and including duplicate
    /// names.
    template <class Visitor> void forEachMember(Visitor visit) const
    {
        if (isObject())
            for (const auto* name = this + 1; name != this + m_subtreeSize; name += 1 + name[1].m_subtreeSize)
                visit(name->m_text, name[1]);
    }

private:
    friend class JsonBody;

    Kind m_kind = Kind::Null;
    std::uint32_t m_subtreeSize = 1; ///< Number of vector entries that this value and its descendants occupy.
    std::string_view m_text;
};

/// Parses the first JSON value of a body and ignores anything after it. The body must outlive this object.
class JsonBody {
public:
    JsonBody(std::string_view body, const Traits& traits);
    JsonBody(const JsonBody&) = delete;
    JsonBody& operator=(const JsonBody&) = delete;

    /// Returns the parse error as the release's decoder words it (`unexpected EOF`, `invalid character 'x' looking for
    /// beginning of value`), or an empty string if there is none.
    const std::string& error() const { return m_error; }
    /// Returns true if the body contains only whitespace.
    bool isEmpty() const { return m_values.empty(); }
    const JsonValue& value() const { return m_values.front(); }

    // The parser calls these in source order.

    /// Starts a value and returns its index, which must be passed to endValue().
    std::size_t beginValue();
    void endValue(std::size_t index, JsonValue::Kind kind, std::string_view rawText);
    /// Adds a string. `rawText` is its source text without the quotes; `isPlain` means that it needs no decoding.
    void addString(std::string_view rawText, bool isPlain);

private:
    std::vector<JsonValue> m_values;
    std::deque<std::string> m_decodedStrings; ///< Storage for the strings that differ from their source text.
    std::string m_error;
};

/// Returns true if the JSON key `member` matches `field`, ignoring case as Go's decoder does: U+017F counts as s, and
/// U+212A as k.
bool matchesGoField(std::string_view member, std::string_view field);

/// Returns the name that Go's errors use for the kind of `value`: "string", "number", "bool", "array" or "object".
std::string goKindName(const JsonValue& value);

} // namespace halab::alertmanager::api
