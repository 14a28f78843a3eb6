#pragma once

// Fast sorting and merging of label names and values. One API request may return a hundred thousand of them.

#include <string_view>
#include <vector>

namespace halab::tsdb {

/// Returns `texts` sorted and without duplicates.
std::vector<std::string_view> sortUniqueStrings(const std::vector<std::string_view>& texts);

/// Merges the sorted `additions` into `sorted`. It is optimized for a much longer `sorted`, whose elements are mostly
/// moved without being compared.
void mergeSortedStrings(std::vector<std::string_view>& sorted, const std::vector<std::string_view>& additions);

} // namespace halab::tsdb
