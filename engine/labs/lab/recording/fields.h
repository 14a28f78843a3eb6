#pragma once

// Reads and writes the members of one JSON line of a recording. Reading is strict: a wrong type invalidates the line.
// Members with their default value are not written.

#include "base/json.h"
#include "base/time.h"

#include <cmath>
#include <cstdint>
#include <string>
#include <string_view>

namespace halab::lab::recording_lines {

/// Integers up to this magnitude are exact as JSON numbers.
inline constexpr double exactIntegerMax = 9e15;

/// Reads typed members of a JSON object. A missing member yields its default; a malformed one makes isValid() false.
class FieldReader {
public:
    explicit FieldReader(const json::Value& object)
        : m_object(object)
        , m_isValid(object.object() != nullptr)
    {
    }

    bool isValid() const { return m_isValid; }
    void invalidate() { m_isValid = false; }

    bool has(std::string_view key) const { return !m_object[key].isNull(); }
    const json::Value& value(std::string_view key) const { return m_object[key]; }

    std::string text(std::string_view key)
    {
        const auto& value = m_object[key];
        m_isValid = m_isValid && (value.isNull() || value.string());
        return value.text();
    }
    bool flag(std::string_view key)
    {
        const auto& value = m_object[key];
        m_isValid = m_isValid && (value.isNull() || value.boolean());
        return value.boolOr(false);
    }
    double number(std::string_view key, double defaultValue = 0)
    {
        const auto& value = m_object[key];
        m_isValid = m_isValid && (value.isNull() || value.number());
        return value.numberOr(defaultValue);
    }
    std::int64_t integer(std::string_view key, std::int64_t defaultValue = 0)
    {
        const double found = number(key, static_cast<double>(defaultValue));
        m_isValid = m_isValid && std::abs(found) <= exactIntegerMax && std::trunc(found) == found;
        return m_isValid ? static_cast<std::int64_t>(found) : defaultValue;
    }
    /// Reads a non-negative integer.
    std::size_t count(std::string_view key)
    {
        const auto found = integer(key);
        m_isValid = m_isValid && found >= 0;
        return m_isValid ? static_cast<std::size_t>(found) : 0;
    }
    /// Returns the integer field `key`. If its value is outside ±1,000,000,000, marks the input as invalid and returns
    /// `defaultValue`.
    int smallInteger(std::string_view key, int defaultValue = 0)
    {
        const auto found = integer(key, defaultValue);
        m_isValid = m_isValid && found >= -1'000'000'000 && found <= 1'000'000'000;
        return m_isValid ? static_cast<int>(found) : defaultValue;
    }
    /// Reads a time stored as an offset from `start`. Returns zeroTime if the member is missing.
    Time time(std::string_view key, Time start) { return has(key) ? start + Duration{integer(key)} : zeroTime; }

private:
    const json::Value& m_object;
    bool m_isValid;
};

/// Writes members of a JSON object, omitting default values. Times are written as offsets from `start`.
class FieldWriter {
public:
    FieldWriter(json::Writer& out, Time start)
        : m_out(out)
        , m_start(start)
    {
    }

    void text(std::string_view key, std::string_view value)
    {
        if (!value.empty())
            m_out.key(key).raw(json::quotePlain(value));
    }
    void flag(std::string_view key, bool value)
    {
        if (value)
            m_out.field(key, value);
    }
    void number(std::string_view key, double value, double defaultValue = 0)
    {
        if (value != defaultValue)
            m_out.field(key, value);
    }
    void integer(std::string_view key, std::int64_t value, std::int64_t defaultValue = 0)
    {
        if (value != defaultValue)
            m_out.field(key, value);
    }
    void time(std::string_view key, Time value)
    {
        if (!isZero(value))
            m_out.field(key, static_cast<std::int64_t>((value - m_start).count()));
    }

private:
    json::Writer& m_out;
    Time m_start;
};

} // namespace halab::lab::recording_lines
