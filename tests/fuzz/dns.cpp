// Fuzzes the DNS response parser with a fixed SRV query. Every accepted record must have a target.

#include "fuzz/fuzz.h"
#include "host/dns/message.h"

using namespace halab;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const auto question = *dns::questionFor(0x3131, "_web._tcp.example.com", dns::Type::SRV);
    if (const auto answer = dns::readAnswer(fuzz::bytesOf(data, size), question))
        for (const auto& record : answer->records)
            fuzz::require(!record.target.empty());
    return 0;
}
