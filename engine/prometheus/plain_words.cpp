#include "prometheus/plain_words.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

struct Meaning {
    std::string_view part;
    std::string_view words;
};

/// The first matching entry is used.
constexpr std::array meanings{
    Meaning{"connection refused", "nothing listens there: the program is not running, or it uses another port"},
    Meaning{"invalid URL escape",
        "its address contains characters that no host name can have, such as a variable that nobody replaced"},
    Meaning{"invalid port", "its address has no valid port"},
    Meaning{"no such host", "no host has this name"},
    Meaning{"context deadline exceeded", "no answer came in time"},
    Meaning{"i/o timeout", "no answer came in time"},
    Meaning{"no route to host", "there is no route to that host"},
    Meaning{"network is unreachable", "there is no route to that host"},
    Meaning{"connection reset", "the connection ended before the answer was complete"},
    Meaning{"unexpected EOF", "the connection ended before the answer was complete"},
    Meaning{"server gave HTTP response to HTTPS client", "it speaks plain HTTP, not HTTPS: set its scheme to http"},
    Meaning{"signed by unknown authority", "its certificate is from an unknown authority: set ca_file in tls_config"},
    Meaning{"certificate is valid for", "its certificate is for another name: set server_name in tls_config"},
    Meaning{"doesn't contain any IP SANs", "its certificate contains no IP address: set server_name in tls_config"},
    Meaning{"certificate has expired", "its certificate has expired, or is not valid yet"},
    Meaning{"certificate required", "it wants a client certificate: set cert_file and key_file in tls_config"},
    Meaning{"tls: ", "the two sides could not agree on a TLS connection"},
    Meaning{"unable to read", "a file with a password, a token or a certificate cannot be read"},
    Meaning{"status 400", "it does not understand the request; it may expect https instead of http"},
    Meaning{"status 401", "a password or a token is missing or wrong"},
    Meaning{"status 403", "it does not allow this request"},
    Meaning{"status 404", "something answers there, but it has no page at this path"},
    Meaning{"status 503", "it is not ready, or it is overloaded"},
    Meaning{"Content-Type",
        "the answer does not say that it contains metrics: set fallback_scrape_protocol in the job to read it anyway"},
    Meaning{"sample limit exceeded", "the page has more samples than the job allows"},
    Meaning{"body size limit exceeded", "the page is larger than the job allows"},
    Meaning{"target_limit exceeded", "the job has more targets than it allows, so it scrapes none of them"},
    Meaning{"label_", "a series has more or longer labels than the job allows"},
    Meaning{"is not unique", "a series has the same label twice"},
    Meaning{"invalid metric name", "a metric or a label has a name that this release does not accept"},
    Meaning{"while parsing", "the page is not in the metrics format"},
    Meaning{"strconv.", "the page is not in the metrics format: a value is not a number"},
    Meaning{"got \"", "the page is not in the metrics format"},
    Meaning{"is not a valid start token", "the page is not in the metrics format: it may be a normal web page"},
    Meaning{"does not end with # EOF", "the page is incomplete: it is OpenMetrics, but its last line # EOF is missing"},
};

} // namespace

std::string_view plainWords(std::string_view error)
{
    const auto* found = std::ranges::find_if(
        meanings, [error](const Meaning& meaning) { return error.find(meaning.part) != std::string_view::npos; });
    return found == meanings.end() ? std::string_view{} : found->words;
}

} // namespace halab::prometheus
