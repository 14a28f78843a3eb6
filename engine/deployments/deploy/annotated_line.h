#pragma once

// Imports the line types and helpers of base/edit, which exports use.

#include "base/edit/annotated_line.h"

namespace halab::deploy {

using edit::AnnotatedLine;
using edit::AnnotatedLines;
using edit::EditReason;
using edit::indented;
using edit::indentOf;
using edit::isComment;
using edit::isListItem;
using edit::linesOf;
using edit::splitLines;
using edit::textOf;

} // namespace halab::deploy
