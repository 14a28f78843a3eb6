#include "host/outbound/aws_signature.h"

#include "base/ascii.h"
#include "base/hash.h"
#include "base/rfc3339.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

namespace halab::outbound {

namespace {

/// Formats `now` for the X-Amz-Date header, such as 20261220T083707Z.
std::string formatAmzDate(Time now)
{
    auto text = formatRfc3339Milli(now).substr(0, std::string_view("2026-12-20T08:37:07").size());
    std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
    return text + "Z";
}

/// Percent-encodes the already encoded path a second time, as Signature Version 4 requires.
std::string canonicalUri(const std::string& path)
{
    std::string out;
    for (std::size_t begin = 0; begin < path.size();) {
        const auto end = std::min(path.find('/', begin), path.size());
        out += queryEscape(path.substr(begin, end - begin)) + (end < path.size() ? "/" : "");
        begin = end + 1;
    }
    return out.empty() ? "/" : out;
}

} // namespace

http::Headers signForAws(const AwsKeys& keys, const std::string& method, const Url& url, const http::Headers& headers,
    const std::string& body, Time now)
{
    const auto stamp = formatAmzDate(now), day = stamp.substr(0, stamp.find('T'));
    std::map<std::string, std::string> fields{
        {"host", url.authority()}, {"content-length", std::to_string(body.size())}, {"x-amz-date", stamp}};
    for (const auto& [name, value] : headers.all())
        fields[lowerAscii(name)] = value;
    std::string canonicalHeaders, signedHeaders;
    for (const auto& [name, value] : fields) {
        canonicalHeaders += name + ":" + value + "\n";
        signedHeaders += (signedHeaders.empty() ? "" : ";") + name;
    }
    const auto canonicalRequest = method + "\n" + canonicalUri(url.path) + "\n\n" + canonicalHeaders + "\n" +
        signedHeaders + "\n" + sha256Hex(body);
    const auto scope = day + "/" + keys.region + "/" + keys.service + "/aws4_request";
    const auto stringToSign = "AWS4-HMAC-SHA256\n" + stamp + "\n" + scope + "\n" + sha256Hex(canonicalRequest);
    auto key = "AWS4" + keys.secretKey;
    for (const auto& part : {day, keys.region, keys.service, std::string("aws4_request")})
        key = hmacSha256(key, part);
    return {{"X-Amz-Date", stamp},
        {"Authorization",
            "AWS4-HMAC-SHA256 Credential=" + keys.accessKey + "/" + scope + ", SignedHeaders=" + signedHeaders +
                ", Signature=" + toHex(hmacSha256(key, stringToSign))}};
}

} // namespace halab::outbound
