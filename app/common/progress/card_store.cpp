#include "common/progress/card_store.h"

#include "common/user_settings.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

constexpr int cardFormatVersion = 1;
/// In the order of lab::SceneLine::Kind.
constexpr auto cardLineKinds = std::to_array({"heading", "context", "marked", "added", "removed"});

QString cardKey(const QString& labId, const char* name) { return QStringLiteral("cards/%1/%2").arg(labId, name); }

QJsonValue toCardJson(const std::string& text) { return QString::fromStdString(text); }
std::string textOfCardJson(const QJsonValue& value) { return value.toString().toStdString(); }

/// Times are stored as milliseconds since 1970, and zeroTime as null.
QJsonValue toCardJson(Time time) { return isZero(time) ? QJsonValue() : QJsonValue(qint64(unixMilliseconds(time))); }
Time timeOfCardJson(const QJsonValue& value)
{
    return value.isDouble() ? Time(std::chrono::milliseconds(value.toInteger())) : zeroTime;
}

QJsonObject toCardJson(const lab::TimelineBlock& block)
{
    const auto kind = std::ranges::find(cardBlockKinds(), block.kind, [](const auto& entry) { return entry.first; });
    return {{"kind", toCardJson(std::string(kind->second))}, {"from", toCardJson(block.from)},
        {"to", toCardJson(block.to)}, {"text", toCardJson(block.text)}, {"brief", toCardJson(block.brief)},
        {"shows_duration", block.showsDuration}, {"failed", block.isFailed}, {"resolved", block.isResolved},
        {"command", block.isCommand}};
}

lab::TimelineRow rowOfCardJson(const QJsonValue& value, EventId& lastId)
{
    lab::TimelineRow row{.node = textOfCardJson(value["node"]), .peer = textOfCardJson(value["peer"]), .blocks = {}};
    for (const QJsonValue block : value["blocks"].toArray()) {
        const auto name = textOfCardJson(block["kind"]);
        const auto kind = std::ranges::find(cardBlockKinds(), name, [](const auto& entry) { return entry.second; });
        if (kind != cardBlockKinds().end())
            row.blocks.push_back({.kind = kind->first,
                .event = ++lastId,
                .from = timeOfCardJson(block["from"]),
                .to = timeOfCardJson(block["to"]),
                .node = row.node,
                .peer = row.peer,
                .text = textOfCardJson(block["text"]),
                .brief = textOfCardJson(block["brief"]),
                .showsDuration = block["shows_duration"].toBool(),
                .isFailed = block["failed"].toBool(),
                .isResolved = block["resolved"].toBool(),
                .isCommand = block["command"].toBool()});
    }
    return row;
}

QJsonObject toCardJson(const TakeawayCard::Run& run)
{
    QJsonArray rows;
    for (const auto& row : run.rows) {
        QJsonArray blocks;
        for (const auto& block : row.blocks)
            blocks << toCardJson(block);
        rows << QJsonObject{{"node", toCardJson(row.node)}, {"peer", toCardJson(row.peer)}, {"blocks", blocks}};
    }
    return {{"title", toCardJson(run.title)},
        {"notifications", run.notificationCount ? QJsonValue(*run.notificationCount) : QJsonValue()},
        {"lab_start", toCardJson(run.labStart)}, {"from", toCardJson(run.from)}, {"to", toCardJson(run.to)},
        {"rows", rows}};
}

TakeawayCard parseCard(const QJsonDocument& json)
{
    TakeawayCard card{.labTitle = textOfCardJson(json["lab"]),
        .sentence = textOfCardJson(json["sentence"]),
        .description = textOfCardJson(json["description"]),
        .moves = textOfCardJson(json["moves"])};
    EventId lastId = 0;
    for (const QJsonValue value : json["runs"].toArray()) {
        const auto count = value["notifications"];
        card.runs.push_back({.title = textOfCardJson(value["title"]),
            .notificationCount = count.isDouble() ? std::optional(count.toInt()) : std::nullopt,
            .labStart = timeOfCardJson(value["lab_start"]),
            .from = timeOfCardJson(value["from"]),
            .to = timeOfCardJson(value["to"])});
        for (const QJsonValue row : value["rows"].toArray())
            card.runs.back().rows.push_back(rowOfCardJson(row, lastId));
    }
    for (const QJsonValue line : json["lines"].toArray())
        if (const auto* kind = std::ranges::find(cardLineKinds, textOfCardJson(line["kind"]));
            kind != cardLineKinds.end())
            card.changedLines.push_back(
                {.kind = lab::SceneLine::Kind(kind - cardLineKinds.begin()), .text = textOfCardJson(line["text"])});
    return card;
}

} // namespace

void saveCard(const QString& labId, const TakeawayCard& card, const lab::GuideView& guide, QDate today)
{
    QJsonArray runs, lines;
    for (const auto& run : card.runs)
        runs << toCardJson(run);
    for (const auto& line : card.changedLines)
        lines << QJsonObject{{"kind", cardLineKinds.at(std::size_t(line.kind))}, {"text", toCardJson(line.text)}};
    const QJsonObject json{{"halab_card", cardFormatVersion}, {"lab", toCardJson(card.labTitle)},
        {"sentence", toCardJson(card.sentence)}, {"description", toCardJson(card.description)}, {"runs", runs},
        {"lines", lines}, {"moves", toCardJson(card.moves)}};
    auto settings = userSettings();
    settings.setValue(cardKey(labId, "card"), QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact)));
    if (guide.goalMoves() != nullptr || guide.otherParts.contains(lab::LabPart::Goal))
        settings.setValue(cardKey(labId, "goalSeen"), today.toString(Qt::ISODate));
}

std::vector<TakeawayCard> loadCards(const QStringList& labIds)
{
    std::vector<TakeawayCard> out;
    const auto settings = userSettings();
    for (const auto& id : labIds)
        if (const auto json = QJsonDocument::fromJson(settings.value(cardKey(id, "card")).toString().toUtf8());
            json["halab_card"].toInt() == cardFormatVersion)
            out.push_back(parseCard(json));
    return out;
}

void noteReview(const QString& labId, QDate today)
{
    auto settings = userSettings();
    for (const auto& key : {cardKey(labId, "goalSeen"), QStringLiteral("lastReview")})
        settings.setValue(key, today.toString(Qt::ISODate));
}

QString chooseLabToReview(const QStringList& labIds, QDate today)
{
    const auto settings = userSettings();
    const auto dateOf = [&](const QString& key) {
        return QDate::fromString(settings.value(key).toString(), Qt::ISODate);
    };
    if (dateOf(QStringLiteral("lastReview")) == today)
        return {};
    QString out;
    QDate oldest = today;
    for (const auto& id : labIds) {
        if (const auto seen = dateOf(cardKey(id, "goalSeen")); seen.isValid() && seen < oldest) {
            oldest = seen;
            out = id;
        }
    }
    return out;
}

} // namespace halab::app
