#pragma once

// The single causes that findRootCause() tries. Each detector returns std::nullopt unless the trace shows its cause.

#include "analysis/causes/cause.h"
#include "analysis/causes/finding_context.h"

#include <optional>

namespace halab::deploy {

// An alert that is lost, late or resolved, along its way (alert_way.cpp).
std::optional<Cause> onTheWay(const FindingContext& context);
std::optional<Cause> noneLeft(const FindingContext& context, Kind kind);
std::optional<Cause> notFiring(const FindingContext& context);
std::optional<Cause> lacks(const FindingContext& context, const std::string& node, const lab::drill::TestAlert& alert);
std::optional<Cause> startsAgain(const FindingContext& context);
std::optional<Cause> firesLater(const FindingContext& context);
std::optional<Cause> sendingWaits(const FindingContext& context);
std::optional<Cause> notHandedOver(const FindingContext& context, const NodeNames& firing, const NodeNames& managers);
std::optional<Cause> dropped(const FindingContext& context, const std::string& node);

// What the Alertmanagers did with it (alert_sending.cpp).
std::optional<Cause> notSent(const FindingContext& context);
std::optional<Cause> sentLate(const FindingContext& context);
std::optional<Cause> sentAgain(const FindingContext& context);
std::optional<Cause> receiverTimesOut(const FindingContext& context);
std::optional<Cause> labelsDiffer(const FindingContext& context);
std::optional<Cause> notShared(const FindingContext& context, const std::string& node);
std::optional<Cause> dataLost(const FindingContext& context, Kind kind);
Cause gossipCause(const FindingContext& context, const std::string& node, bool isApart);
Cause toNobody(const FindingContext& context, const Event& decision);

// A failure for which no alert fires (unnoticed.cpp).
std::optional<Cause> nothingFires(const FindingContext& context);
std::optional<Cause> firesTooLate(const FindingContext& context);
Cause noRule(const FindingContext& context, const Event& sign);

} // namespace halab::deploy
