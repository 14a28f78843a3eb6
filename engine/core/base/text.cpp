#include "base/text.h"

#include <algorithm>

namespace halab {

std::string_view trimmed(std::string_view text, std::string_view whitespace)
{
    text.remove_prefix(std::min(text.find_first_not_of(whitespace), text.size()));
    return text.substr(0, text.find_last_not_of(whitespace) + 1); // npos + 1 = 0
}

std::string trimSpace(std::string_view text) { return std::string(trimmed(text, asciiSpace)); }

template <class Part> std::vector<Part> splitAt(std::string_view text, char separator)
{
    std::vector<Part> out;
    for (auto end = text.find(separator); end != std::string_view::npos; end = text.find(separator)) {
        out.emplace_back(text.substr(0, end));
        text.remove_prefix(end + 1);
    }
    out.emplace_back(text);
    return out;
}
template std::vector<std::string> splitAt<std::string>(std::string_view, char);
template std::vector<std::string_view> splitAt<std::string_view>(std::string_view, char);

void replaceAll(std::string& text, std::string_view needle, std::string_view replacement)
{
    for (auto at = needle.empty() ? std::string::npos : text.find(needle); at != std::string::npos;
         at = text.find(needle, at + replacement.size()))
        text.replace(at, needle.size(), replacement);
}

std::string folderOf(std::string_view path)
{
    const auto slash = path.rfind('/');
    return std::string(path.substr(0, slash == std::string_view::npos ? 0 : std::max<std::size_t>(slash, 1)));
}

std::string_view fileNameOf(std::string_view path) { return path.substr(path.rfind('/') + 1); }

bool containsWholeWord(std::string_view text, std::string_view word, bool (*continuesWord)(char))
{
    for (auto at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
        const auto end = at + word.size();
        if ((at == 0 || !continuesWord(text[at - 1])) && (end == text.size() || !continuesWord(text[end])))
            return !word.empty();
    }
    return false;
}

} // namespace halab
