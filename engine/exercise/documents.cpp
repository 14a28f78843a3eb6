#include "exercise/documents.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace halab::lab {

namespace documents_detail {

constexpr std::size_t knownMax = 32; ///< More than the number of files in a lab.
constexpr std::size_t knownBytesMax = 64 * 1024; ///< Longer texts are evicted at the next cache miss.

struct Known {
    std::string text;
    std::optional<yaml::Node> document;
};

std::optional<yaml::Node> read(const std::string& text)
{
    auto document = yaml::load(text, {}, yaml::Dialect::GoV2);
    return document ? std::optional(std::move(*document)) : std::nullopt;
}

} // namespace documents_detail

const yaml::Node* documentOf(const std::string& text)
{
    namespace detail = documents_detail;
    thread_local std::vector<detail::Known> known; // each lab runs on its own thread
    auto found = std::ranges::find(known, text, &detail::Known::text);
    if (found == known.end()) {
        std::erase_if(known, [](const auto& one) { return one.text.size() > detail::knownBytesMax; });
        if (known.size() == detail::knownMax)
            known.erase(known.begin());
        found = known.insert(known.end(), {.text = text, .document = detail::read(text)});
    }
    return found->document ? &*found->document : nullptr;
}

} // namespace halab::lab
