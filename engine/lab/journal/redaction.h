#pragma once

#include "lab/journal/journal.h"
#include "redact/redactor.h"

namespace halab::lab::journal {

/// Removes the secrets from the user's actions, before a link or a recording passes them on.
void redactJournal(Journal& journal, redact::Redactor& redactor);

} // namespace halab::lab::journal
