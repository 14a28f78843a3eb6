// Fuzzes the DNS response parser with a fixed SRV query. Every accepted record must have a target.

#include "fuzz/fuzz.h"
#include "host/dns/message.h"

using namespace halab;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const auto query = *dns::encodeQuery(0x3131, "_web._tcp.example.com", dns::DnsRecordType::SRV);
    if (const auto response = dns::parseResponse(fuzz::bytesOf(data, size), query))
        for (const auto& record : response->records)
            fuzz::require(!record.target.empty());
    return 0;
}
