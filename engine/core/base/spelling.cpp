#include "base/spelling.h"

#include <algorithm>

namespace halab {

bool differsByOneTypo(std::string_view a, std::string_view b)
{
    for (; !a.empty() && b.starts_with(a.front()); b.remove_prefix(1))
        a.remove_prefix(1);
    for (; !a.empty() && b.ends_with(a.back()); b.remove_suffix(1))
        a.remove_suffix(1);
    return (a.size() < 2 && b.size() < 2) || (a.size() == 2 && std::ranges::is_permutation(a, b));
}

} // namespace halab
