#include "alertmanager/json/json_syntax.h"

#include "alertmanager/json/json_body.h"
#include "base/ascii.h"
#include "base/gotext.h"
#include "base/json_plain.h"
#include "base/utf8.h"

#include <algorithm>
#include <string>

namespace halab::alertmanager::api {

namespace {

constexpr int depthMax = 1000; ///< Go's is 10,000; nothing that is posted here needs more than five

/// A recursive walk over the text that notes where it fails, and keeps what it sees where somebody wants it.
class SyntaxWalk {
public:
    explicit SyntaxWalk(std::string_view text, bool isV2 = false, JsonBody* out = nullptr)
        : m_text(text)
        , m_isV2(isV2)
        , m_out(out)
    {
    }

    bool value(int depth = 0)
    {
        skipBlanks();
        if (depth > depthMax)
            return m_isV2 ? complain("exceeded max depth") : invalid("exceeded max depth");
        if (atEnd())
            return unexpectedEnd();
        if (take('"'))
            return string();
        const auto begin = m_at;
        const auto kept = m_out ? m_out->beginValue() : 0;
        JsonValue::Kind kind{};
        if (!other(depth, kind))
            return false;
        if (m_out)
            m_out->endValue(kept, kind, m_text.substr(begin, m_at - begin));
        return true;
    }

    void skipBlanks()
    {
        while (!atEnd() && (m_text[m_at] == ' ' || m_text[m_at] == '\n' || m_text[m_at] == '\t' || m_text[m_at] == '\r'))
            ++m_at;
    }
    bool atEnd() const { return m_at >= m_text.size(); }
    std::size_t position() const { return m_at; }
    const std::string& complaint() const { return m_complaint; }

private:

    /// A value that is no string.
    bool other(int depth, JsonValue::Kind& kind)
    {
        using Kind = JsonValue::Kind;
        switch (const char c = m_text[m_at]; c) {
        case '{':
            kind = Kind::Object;
            return object(depth);
        case '[':
            kind = Kind::Array;
            return array(depth);
        case 't':
            kind = Kind::Boolean;
            return literal("true");
        case 'f':
            kind = Kind::Boolean;
            return literal("false");
        case 'n':
            return literal("null");
        default:
            kind = Kind::Number;
            return c == '-' || isAsciiDigit(c) ? number() : invalid("looking for beginning of value");
        }
    }

    bool complain(std::string why)
    {
        m_complaint = std::move(why);
        return false;
    }

    /// Steps over `c` if it comes next.
    bool take(char c)
    {
        if (atEnd() || m_text[m_at] != c)
            return false;
        ++m_at;
        return true;
    }

    bool unexpectedEnd() { return complain("unexpected EOF"); }
    bool invalid(const std::string& context)
    {
        if (atEnd())
            return unexpectedEnd();
        const char c = m_text[m_at];
        return complain("invalid character " + (c == '\'' ? R"('\'')" : c == '"' ? R"('"')" : shown(c)) + " " + context);
    }
    std::string shown(char c) const
    {
        const auto byte = static_cast<unsigned char>(c);
        std::string character(1, c);
        if (byte >= 0x80) {
            // Once Go quoted the byte as a character of its own; now it quotes the character that it belongs to.
            const auto rune = decodeUtf8(m_text.substr(m_at));
            character = m_isV2 && rune.valid
                ? std::string(m_text.substr(m_at, rune.size))
                : std::string{static_cast<char>(0xc0 | byte >> 6), static_cast<char>(0x80 | (byte & 0x3f))};
        }
        const auto quoted = goQuote(character);
        return "'" + quoted.substr(1, quoted.size() - 2) + "'";
    }

    bool literal(std::string_view word)
    {
        for (std::size_t i = 0; i < word.size(); ++i, ++m_at)
            if (atEnd() || m_text[m_at] != word[i])
                return invalid("in literal " + std::string(word) + " (expecting '" + word[i] + "')");
        return true;
    }

    bool digits(const char* context)
    {
        if (atEnd() || !isAsciiDigit(m_text[m_at]))
            return invalid(m_isV2 ? "in numeric literal" : context);
        while (!atEnd() && isAsciiDigit(m_text[m_at]))
            ++m_at;
        return true;
    }

    bool number()
    {
        take('-');
        if (!take('0') && !digits("in numeric literal"))
            return false;
        if (take('.') && !digits("after decimal point in numeric literal"))
            return false;
        if (!take('e') && !take('E'))
            return true;
        if (!take('+'))
            take('-');
        return digits("in exponent of numeric literal");
    }

    bool string() // the opening quote is behind
    {
        const auto begin = m_at;
        bool isPlain = true;
        for (; !atEnd(); ++m_at) {
            m_at += json::plainPrefixLength(m_text.substr(m_at));
            if (atEnd())
                break;
            const char c = m_text[m_at];
            if (c == '"') {
                if (m_out)
                    m_out->addString(m_text.substr(begin, m_at - begin), isPlain);
                ++m_at;
                return true;
            }
            if (static_cast<unsigned char>(c) < 0x20)
                return invalid(m_isV2 ? "in string" : "in string literal");
            isPlain = false;
            if (c == '\\' && !escape())
                return false;
        }
        return unexpectedEnd();
    }

    bool escape() // leaves the position at the escape's last character
    {
        const auto begin = m_at++;
        if (atEnd())
            return unexpectedEnd();
        if (m_text[m_at] != 'u')
            return std::string_view("bfnrt\\/\"").find(m_text[m_at]) != std::string_view::npos ||
                invalidEscape(begin, 2, "in string escape code");
        for (int i = 0; i < 4; ++i) {
            ++m_at;
            if (atEnd() || std::string_view("0123456789abcdefABCDEF").find(m_text[m_at]) == std::string_view::npos)
                return invalidEscape(begin, 6, "in \\u hexadecimal character escape");
        }
        return true;
    }
    bool invalidEscape(std::size_t begin, std::size_t size, const char* context)
    {
        if (!m_isV2 || atEnd())
            return invalid(context);
        const auto text = m_text.substr(begin, size);
        const bool isPlain = std::ranges::none_of(text, [](char c) { return c == '`' || (c >= 0 && c <= ' ') || c == 0x7f; }) &&
            isValidUtf8(text);
        return complain("invalid escape sequence " + (isPlain ? "`" + std::string(text) + "`" : goQuote(text)) + " in string");
    }

    bool array(int depth)
    {
        ++m_at;
        skipBlanks();
        if (take(']'))
            return true;
        while (value(depth + 1)) {
            skipBlanks();
            if (take(']'))
                return true;
            if (!take(','))
                return invalid("after array element");
        }
        return false;
    }

    bool object(int depth)
    {
        ++m_at;
        skipBlanks();
        if (take('}'))
            return true;
        while (true) {
            skipBlanks();
            if (!take('"'))
                return invalid("looking for beginning of object key string");
            if (!string())
                return false;
            skipBlanks();
            if (!take(':'))
                return invalid("after object key");
            if (!value(depth + 1))
                return false;
            skipBlanks();
            if (take('}'))
                return true;
            if (!take(','))
                return invalid("after object key:value pair");
        }
    }

    std::string_view m_text;
    bool m_isV2;
    JsonBody* m_out; ///< nullptr: nobody wants it
    std::size_t m_at = 0;
    std::string m_complaint;
};

} // namespace

Result<std::string_view> firstJsonValue(std::string_view body)
{
    SyntaxWalk walk(body);
    walk.skipBlanks();
    if (walk.atEnd())
        return std::string_view{};
    const auto begin = walk.position();
    if (!walk.value())
        return fail(ErrorKind::InvalidInput, walk.complaint());
    return body.substr(begin, walk.position() - begin);
}

Status readJson(std::string_view body, bool isV2, JsonBody& out)
{
    SyntaxWalk walk(body, isV2, &out);
    walk.skipBlanks();
    if (walk.atEnd() || walk.value())
        return {};
    return fail(ErrorKind::InvalidInput, walk.complaint());
}

} // namespace halab::alertmanager::api
