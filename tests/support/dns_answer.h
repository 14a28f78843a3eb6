#pragma once

// Builds DNS responses in wire format, for fake name servers that both our Prometheus and the real one query.

#include "host/address.h"
#include "host/dns/message.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::test {

struct NamedRecord {
    std::string name; ///< Without the trailing dot.
    dns::Record record;
};

namespace dns_detail {

inline std::string number(unsigned value)
{
    return {static_cast<char>(value >> 8U & 0xFFU), static_cast<char>(value & 0xFFU)};
}

inline std::string nameBytes(std::string_view name)
{
    std::string out;
    while (!name.empty()) {
        const auto label = name.substr(0, name.find('.'));
        out += static_cast<char>(label.size());
        out += label;
        name.remove_prefix(std::min(label.size() + 1, name.size()));
    }
    return out + '\0';
}

inline std::string dataOf(const dns::Record& record)
{
    switch (record.type) {
    case dns::Type::A:
    case dns::Type::AAAA:
        return IpAddress::parse(record.target)->bytes();
    case dns::Type::SRV:
        return number(10) + number(5) + number(record.port) + nameBytes(record.target);
    case dns::Type::MX:
        return number(10) + nameBytes(record.target);
    case dns::Type::NS:
    case dns::Type::CNAME:
        return nameBytes(record.target);
    }
    return {};
}

} // namespace dns_detail

/// Returns the response to `query` from `records`, or NXDOMAIN if no name matches. Record names are compression
/// pointers to the question, as real servers send them.
inline std::string answerTo(std::string_view question, const std::vector<NamedRecord>& records)
{
    using dns_detail::number;
    std::string name;
    std::size_t at = 12;
    while (at < question.size() && question[at] != '\0') {
        const auto size = static_cast<std::size_t>(static_cast<unsigned char>(question[at]));
        name += (name.empty() ? "" : ".") + std::string(question.substr(at + 1, size));
        at += size + 1;
    }
    const auto type = static_cast<unsigned char>(question[at + 2]);
    std::string body;
    unsigned count = 0;
    bool isKnown = false;
    for (const NamedRecord& known : records) {
        if (known.name != name)
            continue;
        isKnown = true;
        const auto kind = static_cast<unsigned>(known.record.type);
        if (kind != type && known.record.type != dns::Type::CNAME)
            continue;
        const std::string data = dns_detail::dataOf(known.record);
        body += "\xC0\x0C" + number(kind) + number(1) + number(0) + number(60) +
            number(static_cast<unsigned>(data.size())) + data;
        ++count;
    }
    return std::string(question.substr(0, 2)) + number(isKnown ? 0x8180 : 0x8183) + number(1) + number(count) +
        number(0) + number(0) + std::string(question.substr(12, at + 5 - 12)) + body;
}

} // namespace halab::test
