#pragma once

#include "explain/record.h"
#include "explain/story.h"
#include "host/trace.h"

#include <span>

namespace halab::explain {

/// The same from the events of Alertmanagers that run here, which tell all of it.
Record readTrace(std::span<const Event> events);
/// Their stories, in which each notification has the kind that the picture gives it.
Account explainTrace(std::span<const Event> events);

} // namespace halab::explain
