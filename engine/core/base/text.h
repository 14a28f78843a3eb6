#pragma once

// Small helpers for text and paths that more than one module needs.

#include <charconv>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab {

/// The ASCII characters that Go's strings.TrimSpace treats as whitespace.
constexpr std::string_view asciiSpace = " \t\n\v\f\r";
/// Whitespace around the content of a line, including the CR of a Windows line ending.
constexpr std::string_view lineSpace = " \t\r";

/// Returns `text` without leading and trailing characters from `whitespace`.
std::string_view trimmed(std::string_view text, std::string_view whitespace = " \t");

/// Returns a copy of `text` without leading and trailing ASCII whitespace.
std::string trimSpace(std::string_view text);

/// Splits `text` at each `separator`. Empty parts are included, so there is one more part than separators.
/// `Part` is std::string or std::string_view.
template <class Part = std::string> std::vector<Part> splitAt(std::string_view text, char separator);

/// Parses all of `text` as a decimal integer, without a plus sign or whitespace. Returns std::nullopt if it is invalid
/// or does not fit into `Number`.
template <class Number> std::optional<Number> parseWholeNumber(std::string_view text)
{
    Number number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

void replaceAll(std::string& text, std::string_view needle, std::string_view replacement);

/// Joins `items` into a text such as "a, b, c". `toText` is a function or member pointer that gives an item's text.
template <class Items, class ToText = std::identity>
std::string joined(const Items& items, std::string_view separator = ", ", const ToText& toText = {})
{
    std::string out;
    for (bool isFirst = true; const auto& item : items) {
        if (!std::exchange(isFirst, false))
            out += separator;
        out += std::invoke(toText, item);
    }
    return out;
}

/// Returns true if `word` occurs in `text` with no character before or after it for which `continuesWord` is true.
bool containsWholeWord(std::string_view text, std::string_view word, bool (*continuesWord)(char));

/// Returns the folder of `path`: "lab" for "lab/compose.yaml", "/" for "/compose.yaml", "" for "compose.yaml".
std::string folderOf(std::string_view path);

/// Returns the last component of `path`: "compose.yaml" for "lab/compose.yaml".
std::string_view fileNameOf(std::string_view path);

} // namespace halab
