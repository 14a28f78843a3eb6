// Fuzzes share links. Input that begins with { is encoded as a link first, because a fuzzer cannot guess the checksum.
// A valid link must still decode after re-encoding. It is also described, redacted and briefly played.

#include "fuzz/fuzz.h"
#include "redact/redactor.h"
#include "share/link_description.h"
#include "share/link_player.h"
#include "share/link_text.h"

using namespace halab;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto bytes = fuzz::bytesOf(data, size);
    const auto link = links::decodeLink(bytes.starts_with('{') ? links::encodePayload(bytes) : std::string(bytes));
    if (!link) {
        fuzz::require(!link.error().message.empty());
        return 0;
    }
    const auto fragment = links::encodeLink(*link);
    fuzz::require(links::containsLink(fragment) && links::decodeLink(fragment).has_value());
    fuzz::require(!links::describeLink(*link).empty());
    redact::Redactor redactor({.comments = redact::CommentHandling::KeepProse});
    for (const auto& [path, text] : link->files) {
        fuzz::require(!path.starts_with('/'));
        (void)redactor.redactFile(path, text);
    }
    (void)runToCompletion(links::LinkPlayer(*link, {}, Duration::zero()));
    return 0;
}
