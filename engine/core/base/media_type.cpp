#include "base/media_type.h"

#include "base/ascii.h"

#include <algorithm>
#include <optional>

namespace halab {

namespace {

    constexpr std::string_view whitespace = " \t\n\v\f\r";
    constexpr std::string_view specials = "()<>@,;:\\\"/[]?=";

    std::string_view withoutLeadingBlanks(std::string_view text)
    {
        return text.substr(std::min(text.find_first_not_of(whitespace), text.size()));
    }

    bool isTokenCharacter(char c) { return c > ' ' && c < 0x7f && specials.find(c) == std::string_view::npos; }

    std::string_view takeToken(std::string_view& text)
    {
        const auto end = std::find_if_not(text.begin(), text.end(), isTokenCharacter);
        const auto token = text.substr(0, static_cast<std::size_t>(end - text.begin()));
        text.remove_prefix(token.size());
        return token;
    }

    /// A token or something in quotes, which may be empty.
    std::optional<std::string> takeValue(std::string_view& text)
    {
        if (!text.starts_with('"')) {
            const auto token = takeToken(text);
            return token.empty() ? std::nullopt : std::optional(std::string(token));
        }
        std::string value;
        for (std::size_t i = 1; i < text.size() && text[i] != '\r' && text[i] != '\n'; ++i) {
            if (text[i] == '"') {
                text.remove_prefix(i + 1);
                return value;
            }
            // Some browsers send paths of Windows, whose backslashes are no escapes.
            if (text[i] == '\\' && i + 1 < text.size() && specials.find(text[i + 1]) != std::string_view::npos)
                ++i;
            value += text[i];
        }
        return std::nullopt;
    }

    std::string typeFault(std::string_view type)
    {
        if (takeToken(type).empty())
            return "mime: no media type";
        if (type.empty())
            return {};
        if (!type.starts_with('/'))
            return "mime: expected slash after first token";
        type.remove_prefix(1);
        if (takeToken(type).empty())
            return "mime: expected token after slash";
        return type.empty() ? "" : "mime: unexpected content after media subtype";
    }

    /// `; name=value` …; a semicolon may end them.
    std::string readParameters(std::string_view text, MediaType& media)
    {
        for (auto rest = withoutLeadingBlanks(text); !rest.empty(); rest = withoutLeadingBlanks(rest)) {
            const std::string invalid = "mime: invalid media parameter";
            if (!rest.starts_with(';'))
                return invalid;
            rest = withoutLeadingBlanks(rest.substr(1));
            if (rest.empty())
                break;
            std::string name = lowerAscii(std::string(takeToken(rest)));
            rest = withoutLeadingBlanks(rest);
            if (name.empty() || !rest.starts_with('='))
                return invalid;
            rest = withoutLeadingBlanks(rest.substr(1));
            auto value = takeValue(rest);
            if (!value)
                return invalid;
            if (!media.parameters.emplace(std::move(name), std::move(*value)).second)
                return "mime: duplicate parameter name";
        }
        return {};
    }

} // namespace

MediaType parseMediaType(std::string_view text)
{
    const auto semicolon = std::min(text.find(';'), text.size());
    MediaType media;
    media.type = lowerAscii(std::string(withoutLeadingBlanks(text.substr(0, semicolon))));
    media.type.erase(std::min(media.type.find_last_not_of(whitespace) + 1, media.type.size()));
    media.fault = typeFault(media.type);
    const bool hasType = media.fault.empty();
    if (hasType)
        media.fault = readParameters(text.substr(semicolon), media);
    if (!media.fault.empty())
        media.parameters.clear();
    // A parameter that comes twice takes the type with it, a malformed one does not.
    if (!hasType || media.fault == "mime: duplicate parameter name")
        media.type.clear();
    return media;
}

} // namespace halab
