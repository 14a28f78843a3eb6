#include "exercise/documents.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace halab::lab {

namespace {

/// Capacity of the cache of parsed YAML documents. It exceeds the number of files in a lab.
constexpr std::size_t cachedDocumentsMax = 32;
/// Maximum size of a YAML text that stays in the parse cache. Longer texts are evicted at the next cache miss.
constexpr std::size_t cachedTextBytesMax = 64 * 1024;

struct CachedDocument {
    std::string text;
    std::optional<yaml::Node> document;
};

std::optional<yaml::Node> parseDocument(const std::string& text)
{
    auto document = yaml::load(text, {}, yaml::Dialect::GoV2);
    return document ? std::optional(std::move(*document)) : std::nullopt;
}

} // namespace

const yaml::Node* parseYamlCached(const std::string& text)
{
    thread_local std::vector<CachedDocument> cache; // each lab runs on its own thread
    auto found = std::ranges::find(cache, text, &CachedDocument::text);
    if (found == cache.end()) {
        std::erase_if(cache, [](const auto& entry) { return entry.text.size() > cachedTextBytesMax; });
        if (cache.size() == cachedDocumentsMax)
            cache.erase(cache.begin());
        found = cache.insert(cache.end(), {.text = text, .document = parseDocument(text)});
    }
    return found->document ? &*found->document : nullptr;
}

} // namespace halab::lab
