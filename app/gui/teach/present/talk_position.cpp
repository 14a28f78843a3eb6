#include "gui/teach/present/talk_position.h"

#include <QCborArray>

namespace halab::app {

namespace {

namespace position_field {
constexpr QLatin1String track{"track"}, labs{"labs"}, timing{"timing"}, partsLeft{"partsLeft"}, card{"card"},
    step{"step"}, kind{"kind"}, question{"question"}, noteKey{"noteKey"}, lines{"lines"}, votes{"votes"};
} // namespace position_field

} // namespace

QCborMap TalkPosition::toCbor() const
{
    namespace field = position_field;
    QCborArray lines;
    for (const auto& line : scene.lines)
        lines << QCborArray{int(line.kind), QString::fromStdString(line.text), QString::fromStdString(line.comment)};
    QCborArray counts;
    for (auto question = votes.begin(); question != votes.end(); ++question)
        for (auto answer = question->begin(); answer != question->end(); ++answer)
            counts << QCborArray{question.key(), answer.key(), answer.value()};
    return {{field::track, trackId}, {field::labs, QCborArray::fromStringList(labFolders)}, {field::timing, timing},
        {field::partsLeft, place.partsLeft}, {field::card, place.card}, {field::step, scene.step},
        {field::kind, int(scene.kind)}, {field::question, QString::fromStdString(scene.question.id)},
        {field::noteKey, QString::fromStdString(scene.noteKeys.empty() ? "" : scene.noteKeys.back())},
        {field::lines, lines}, {field::votes, counts}};
}

TalkPosition TalkPosition::fromCbor(const QCborMap& map)
{
    namespace field = position_field;
    TalkPosition out{.trackId = map.value(field::track).toString(),
        .labFolders = map.value(field::labs).toVariant().toStringList(),
        .timing = map.value(field::timing).toString(),
        .place = {.partsLeft = int(map.value(field::partsLeft).toInteger()),
            .card = int(map.value(field::card).toInteger())}};
    out.scene.step = int(map.value(field::step).toInteger());
    out.scene.kind = lab::Scene::Kind(map.value(field::kind).toInteger());
    out.scene.question.id = map.value(field::question).toString().toStdString();
    out.scene.noteKeys = {map.value(field::noteKey).toString().toStdString()};
    for (const QCborValue line : map.value(field::lines).toArray())
        out.scene.lines.push_back({.kind = lab::SceneLine::Kind(line[0].toInteger()),
            .text = line[1].toString().toStdString(),
            .comment = line[2].toString().toStdString()});
    for (const QCborValue count : map.value(field::votes).toArray())
        out.votes[count[0].toString()][count[1].toString()] = int(count[2].toInteger());
    return out;
}

} // namespace halab::app
