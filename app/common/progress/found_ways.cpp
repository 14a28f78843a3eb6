#include "common/progress/found_ways.h"

#include "common/user_settings.h"

namespace halab::app {

namespace {

QString foundWaysKey(const lab::GuideView& guide)
{
    return QStringLiteral("foundWays/") + QString::fromStdString(guide.labId);
}

QStringList listFoundWays(const lab::GuideView& guide)
{
    if (guide.goalMoves() == nullptr)
        return {};
    const auto& step = guide.steps.back();
    const auto saved = userSettings().value(foundWaysKey(guide)).toStringList();
    QStringList out;
    for (int way = 0; way < step.moves->wayCount; ++way)
        if (saved.contains(QString::number(way)) || (way == step.moves->foundWay && !step.solved))
            out << QString::number(way);
    return out;
}

} // namespace

void saveFoundWay(const lab::GuideView& guide)
{
    if (const auto ways = listFoundWays(guide); !ways.isEmpty())
        userSettings().setValue(foundWaysKey(guide), ways);
}

int countFoundWays(const lab::GuideView& guide) { return int(listFoundWays(guide).size()); }

} // namespace halab::app
