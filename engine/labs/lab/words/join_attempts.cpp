#include "lab/words/join_attempts.h"

#include "host/vocabulary.h"

#include <string_view>

namespace halab::lab {

std::vector<std::string> findFailedJoins(const Event& event)
{
    if (event.kind != kind::log || !event.field("err") || event.fieldText("component") != "cluster")
        return {};
    // memberlist lists one error for each address: "Failed to join 172.18.0.3: dial tcp …"
    constexpr std::string_view prefix = "Failed to join ";
    const auto error = event.fieldText("err");
    std::vector<std::string> addresses;
    for (auto at = error.find(prefix); at != std::string::npos; at = error.find(prefix, at)) {
        at += prefix.size();
        addresses.push_back(error.substr(at, error.find(':', at) - at));
    }
    return addresses;
}

} // namespace halab::lab
