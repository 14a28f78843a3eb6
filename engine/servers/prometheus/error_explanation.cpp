#include "prometheus/error_explanation.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

struct ErrorExplanation {
    std::string_view errorSubstring;
    std::string_view explanation;
};

/// Maps substrings of error messages to plain-language explanations. The first matching entry is used.
constexpr std::array errorExplanations{
    ErrorExplanation{
        "connection refused", "nothing listens there: the program is not running, or it uses another port"},
    ErrorExplanation{"invalid URL escape",
        "its address contains characters that no host name can have, such as a variable that nobody replaced"},
    ErrorExplanation{"invalid port", "its address has no valid port"},
    ErrorExplanation{"no such host", "no host has this name"},
    ErrorExplanation{"context deadline exceeded", "no answer came in time"},
    ErrorExplanation{"i/o timeout", "no answer came in time"},
    ErrorExplanation{"no route to host", "there is no route to that host"},
    ErrorExplanation{"network is unreachable", "there is no route to that host"},
    ErrorExplanation{"connection reset", "the connection ended before the answer was complete"},
    ErrorExplanation{"unexpected EOF", "the connection ended before the answer was complete"},
    ErrorExplanation{
        "server gave HTTP response to HTTPS client", "it speaks plain HTTP, not HTTPS: set its scheme to http"},
    ErrorExplanation{
        "signed by unknown authority", "its certificate is from an unknown authority: set ca_file in tls_config"},
    ErrorExplanation{"certificate is valid for", "its certificate is for another name: set server_name in tls_config"},
    ErrorExplanation{
        "doesn't contain any IP SANs", "its certificate contains no IP address: set server_name in tls_config"},
    ErrorExplanation{"certificate has expired", "its certificate has expired, or is not valid yet"},
    ErrorExplanation{"certificate required", "it wants a client certificate: set cert_file and key_file in tls_config"},
    ErrorExplanation{"tls: ", "the two sides could not agree on a TLS connection"},
    ErrorExplanation{"unable to read", "a file with a password, a token or a certificate cannot be read"},
    ErrorExplanation{"status 400", "it does not understand the request; it may expect https instead of http"},
    ErrorExplanation{"status 401", "a password or a token is missing or wrong"},
    ErrorExplanation{"status 403", "it does not allow this request"},
    ErrorExplanation{"status 404", "something answers there, but it has no page at this path"},
    ErrorExplanation{"status 503", "it is not ready, or it is overloaded"},
    ErrorExplanation{"Content-Type",
        "the answer does not say that it contains metrics: set fallback_scrape_protocol in the job to read it anyway"},
    ErrorExplanation{"sample limit exceeded", "the page has more samples than the job allows"},
    ErrorExplanation{"body size limit exceeded", "the page is larger than the job allows"},
    ErrorExplanation{"target_limit exceeded", "the job has more targets than it allows, so it scrapes none of them"},
    ErrorExplanation{"label_", "a series has more or longer labels than the job allows"},
    ErrorExplanation{"is not unique", "a series has the same label twice"},
    ErrorExplanation{"invalid metric name", "a metric or a label has a name that this release does not accept"},
    ErrorExplanation{"while parsing", "the page is not in the metrics format"},
    ErrorExplanation{"strconv.", "the page is not in the metrics format: a value is not a number"},
    ErrorExplanation{"got \"", "the page is not in the metrics format"},
    ErrorExplanation{
        "is not a valid start token", "the page is not in the metrics format: it may be a normal web page"},
    ErrorExplanation{
        "does not end with # EOF", "the page is incomplete: it is OpenMetrics, but its last line # EOF is missing"},
};

} // namespace

std::string_view explainRequestError(std::string_view error)
{
    const auto* found = std::ranges::find_if(
        errorExplanations, [error](const ErrorExplanation& entry) { return error.contains(entry.errorSubstring); });
    return found == errorExplanations.end() ? std::string_view{} : found->explanation;
}

} // namespace halab::prometheus
