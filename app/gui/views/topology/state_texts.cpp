#include "gui/views/topology/state_texts.h"

#include "base/words.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"

#include <QStringList>

#include <algorithm>

namespace halab::app {

namespace state_texts_detail {

QString clockText(Time at, Time start) { return labTime(at, start).section(u'.', 0, 0); }

QString withTime(const QString& text, Time at, Time start)
{
    return text + QStringLiteral(" · ") + clockText(at, start);
}

QString kindWord(const PhoneCall& call)
{
    return call.kind == PhoneCall::Kind::Failed ? StateText::tr("failed %1×").arg(call.attempts)
                                                : shownLine(explain::wordOf(call.kind));
}

QString spokenRecords(const QString& heading, const StoredRecords& records, const QString& none, Time start)
{
    if (!records.newest)
        return none.isEmpty() ? QString() : QStringLiteral("%1: %2").arg(heading, none);
    const auto newest =
        QStringLiteral("%1: %2, %3")
            .arg(heading, StateText::recordTitle(*records.newest), StateText::recordOrigin(*records.newest, start));
    return records.more == 0 ? newest : StateText::tr("%1, and %2 more").arg(newest, QString::number(records.more));
}

QStringList spokenPhone(const Phone& phone, const PictureState& state)
{
    QStringList out{StateText::received(phone.received)};
    if (!isZero(phone.silentSince))
        out << StateText::noHeartbeat() + u' ' + StateText::since(phone.silentSince, state.start);
    for (const auto& call : phone.calls)
        out << QStringLiteral("%1: %2, %3")
                   .arg(StateText::callTitle(call), StateText::callKind(call, state), StateText::callSender(call));
    return out;
}

} // namespace state_texts_detail

bool isGone(const lab::NodeView& node)
{
    return node.state == lab::NodeState::Stopped || node.state == lab::NodeState::Killed ||
        node.state == lab::NodeState::Failed;
}

QString StateText::stripCaption(const std::string& server, const std::string& target)
{
    return server == target ? tr("its scrapes of itself") : tr("its scrapes of %1").arg(shownLine(target));
}

QString StateText::scrapesInAll(const std::vector<ScrapeCount>& counts)
{
    int all = 0;
    for (const auto& one : counts)
        all += one.count;
    return shownLine(Words::tr("scraped %n time|scraped %n times", nullptr, all));
}

QString StateText::scrapesBy(const ScrapeCount& count)
{
    return tr("%1 by %2", "a number of scrapes, and a server")
        .arg(QString::number(count.count), shownLine(count.server));
}

QString StateText::recordInBrief(const StoredRecords& records, bool isLog)
{
    if (!records.newest)
        return isLog ? noEntry(records) : noSilence(records);
    if (records.newest->state == StoredRecord::State::Expired)
        return tr("expired", "a silence");
    return records.newest->isOwn ? tr("written here") : tr("from a peer");
}

QString StateText::logHeading() { return tr("Notification log"); }

QString StateText::silencesHeading() { return tr("Silences"); }

QString StateText::noEntry(const StoredRecords& log)
{
    return log.isWhole ? tr("empty", "a log") : tr("no entry since its start");
}

QString StateText::noSilence(const StoredRecords& silences)
{
    if (silences.more > 0)
        return tr("%1 active", "silences").arg(silences.more);
    return silences.isWhole ? tr("none active", "silences") : QString();
}

QString StateText::recordTitle(const StoredRecord& record)
{
    auto title = record.title.empty() ? tr("entry", "of a log") : shownLine(record.title);
    switch (record.state) {
    case StoredRecord::State::Resolved:
        return QStringLiteral("resolved: ") + title;
    case StoredRecord::State::Pending:
        return tr("starts later: %1").arg(title);
    case StoredRecord::State::Expired:
        return tr("expired: %1").arg(title);
    case StoredRecord::State::Active:
        break;
    }
    return title;
}

QString StateText::recordOrigin(const StoredRecord& record, Time start)
{
    const auto peer = record.peer.empty() ? tr("from a peer") : tr("from %1").arg(shownLine(record.peer));
    return state_texts_detail::withTime(record.isOwn ? tr("written here") : peer, record.at, start);
}

QString StateText::lost(const LostGossip& gossip)
{
    return gossip.isSilence ? tr("silence lost") : tr("log entry lost");
}

QString StateText::received(int count)
{
    return shownLine(Words::tr("%n notification|%n notifications", nullptr, count));
}

QString StateText::callTitle(const PhoneCall& call)
{
    using enum PhoneCall::Kind;
    const bool kindSaysIt = call.kind == Resolved || call.kind == FalseResolved;
    return (call.saysResolved && !kindSaysIt ? QStringLiteral("resolved: ") : QString()) +
        (call.title.empty() ? tr("Notification") : shownLine(call.title));
}

QString StateText::callKind(const PhoneCall& call, const PictureState& state)
{
    using namespace state_texts_detail;
    return withTime(kindWord(call), call.at, state.start);
}

QString StateText::callSender(const PhoneCall& call) { return tr("from %1").arg(shownLine(call.sender)); }

QString StateText::earlier(int count) { return tr("and %1 earlier", "notifications").arg(count); }

QString StateText::noHeartbeat() { return tr("no heartbeat"); }

QString StateText::since(Time at, Time start) { return tr("since %1").arg(state_texts_detail::clockText(at, start)); }

QString StateText::spoken(const PictureState& state, const lab::NodeView& node)
{
    using namespace state_texts_detail;
    const auto* card = state.of(node.name);
    if (!card)
        return {};
    QStringList out;
    if (card->strip) {
        const auto& samples = card->strip->samples;
        const auto up = std::ranges::count(samples, true, &SampleStrip::Sample::isUp);
        out << tr("%1: the strip shows %2 successful and %3 failed")
                   .arg(stripCaption(node.name, card->strip->target), QString::number(up),
                       QString::number(std::ssize(samples) - up));
    }
    if (!card->scrapes.empty())
        out << scrapesInAll(card->scrapes);
    for (const auto& count : card->scrapes)
        out << scrapesBy(count);
    if (card->log && !isGone(node))
        out << spokenRecords(logHeading(), *card->log, noEntry(*card->log), state.start);
    if (card->silences && !isGone(node))
        out << spokenRecords(silencesHeading(), *card->silences, noSilence(*card->silences), state.start);
    for (const auto& gossip : state.lost)
        if (gossip.from == node.name)
            out << tr("%1 on the way to %2").arg(lost(gossip), shownLine(gossip.to));
    if (card->phone)
        out << spokenPhone(*card->phone, state);
    out.removeAll(QString());
    return out.join(QStringLiteral(". "));
}

} // namespace halab::app
