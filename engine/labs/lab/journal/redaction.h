#pragma once

// Redacts the secrets in a journal.

#include "lab/journal/journal.h"
#include "redact/redactor.h"

namespace halab::lab::journal {

/// Removes the secrets from the user's inputs, before the journal is shared in a link or a recording.
void redactJournal(Journal& journal, redact::Redactor& redactor);

} // namespace halab::lab::journal
