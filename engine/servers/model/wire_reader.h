#pragma once

// Protocol Buffers' wire format, read in place. The rules and the words of its errors are those of the code that
// gogo/protobuf generates for Go, because senders see them.

#include "base/result.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace halab::model {

enum class WireType : unsigned { Varint = 0, Fixed64 = 1, Bytes = 2, StartGroup = 3, EndGroup = 4, Fixed32 = 5 };

constexpr WireType wireTypeOf(std::uint64_t tag) { return static_cast<WireType>(tag & 7); }

/// Reads one message. After the first error every call says false, and error() says what it was.
class WireReader {
public:
    /// `message` is its type's name for errors; both texts outlive the reader.
    WireReader(std::string_view bytes, const char* message)
        : m_at(bytes.data())
        , m_end(m_at + bytes.size())
        , m_message(message)
    {
    }

    /// The next field's number and wire type; false at the end or after an error.
    bool next();
    int field() const { return m_field; }
    std::uint64_t tag() const { return m_tag; }
    bool hasType(WireType type) const { return wireTypeOf(m_tag) == type; }

    // The value of the field that next() found. Another wire type is an error that names the field.
    bool bytes(const char* name, std::string_view& out);
    bool varint(const char* name, std::uint64_t& out);
    bool fixed64(const char* name, std::uint64_t& out);
    bool real(const char* name, double& out);
    /// A repeated number, packed or not: checked, not kept.
    bool skipVarints(const char* name);
    bool varints(const char* name, std::vector<std::uint64_t>& out, std::size_t keptMax = 1000);
    bool skipFixed64s(const char* name);
    /// A field of no interest, of whatever type.
    bool skip();
    /// What a message within found wrong.
    bool fail(std::string error);

    bool ok() const { return m_error.empty(); }
    const std::string& error() const { return m_error; }

    // For callers that read tags themselves instead of calling next(), and for packed numbers.
    bool atEnd() const { return m_at == m_end; }
    bool readVarint(std::uint64_t& out);
    bool readLength(std::string_view& out);
    /// Skips one value. A group is an error.
    bool skipValue(WireType type);

private:
    bool readFixed64(std::uint64_t& out);
    bool expect(WireType type, const char* name);

    const char* m_at;
    const char* m_end;
    const char* m_fieldStart = nullptr;
    const char* m_message;
    int m_field = 0;
    std::uint64_t m_tag = 0;
    std::string m_error;
};

} // namespace halab::model
