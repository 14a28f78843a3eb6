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
    const auto link = share::decodeLink(bytes.starts_with('{') ? share::encodePayload(bytes) : std::string(bytes));
    if (!link) {
        fuzz::require(!link.error().message.empty());
        return 0;
    }
    const auto fragment = share::encodeLink(*link);
    fuzz::require(share::containsLink(fragment) && share::decodeLink(fragment).has_value());
    fuzz::require(!share::describeLink(*link).empty());
    redact::Redactor redactor({.comments = redact::CommentHandling::KeepProse});
    for (const auto& [path, text] : link->files) {
        fuzz::require(!path.starts_with('/'));
        (void)redactor.redactFile(path, text);
    }
    (void)runToCompletion(share::LinkPlayer(*link, {}, Duration::zero()));
    return 0;
}
