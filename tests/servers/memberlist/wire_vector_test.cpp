// Every captured packet and stream of the real program: read into our values, compared field by
// field with what it means, and written again to the same bytes.

#include "memberlist/wire/alive.h"
#include "memberlist/wire/compressed.h"
#include "memberlist/wire/dead.h"
#include "memberlist/wire/indirect_ping.h"
#include "memberlist/wire/limits.h"
#include "memberlist/wire/lzw.h"
#include "memberlist/wire/nack.h"
#include "memberlist/wire/packet.h"
#include "memberlist/wire/stream_reader.h"
#include "memberlist/wire/suspect.h"
#include "support/registry.h"
#include "support/vectors.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace halab::memberlist::wire {

namespace {

std::string wireFromHex(const QString& hex) { return QByteArray::fromHex(hex.toLatin1()).toStdString(); }
QByteArray wireToHex(std::string_view bytes) { return QByteArray(bytes.data(), qsizetype(bytes.size())).toHex(); }

/// A string, bytes as {"hex": …}, or null.
std::optional<std::string> wireBytes(const QJsonValue& value)
{
    if (value.isNull() || value.isUndefined())
        return std::nullopt;
    return value.isObject() ? wireFromHex(value.toObject()["hex"].toString()) : value.toString().toStdString();
}

struct WireCompare {
    const QJsonObject& wanted;
    QString difference;

    void note(std::string_view name, bool equal)
    {
        if (!equal && difference.isEmpty())
            difference = QString("field %1").arg(QString::fromStdString(std::string(name)));
    }
    QJsonValue at(std::string_view name) const { return wanted[QString::fromStdString(std::string(name))]; }

    void operator()(std::string_view name, const std::string& value, Presence = Presence::Always)
    {
        note(name, value == wireBytes(at(name)).value_or(""));
    }
    void operator()(std::string_view name, const std::optional<std::string>& value, Presence = Presence::Always)
    {
        note(name, value == wireBytes(at(name)));
    }
    void operator()(std::string_view name, bool value, Presence = Presence::Always)
    {
        note(name, value == at(name).toBool());
    }
    template <std::integral T> void operator()(std::string_view name, T value, Presence = Presence::Always)
    {
        note(name, static_cast<double>(value) == at(name).toDouble());
    }
};

template <class Message> QString compareFields(const Message& message, const QJsonObject& wanted)
{
    WireCompare compare{wanted, {}};
    Message::fields(message, compare);
    return compare.difference;
}

/// Empty if `bytes` (without its type byte) reads as `wanted` and is written as it came.
template <class Message> QString checkMessage(std::string_view bytes, const QJsonObject& wanted)
{
    const auto message = decode<Message>(bytes.substr(1));
    if (!message)
        return QString::fromStdString(message.error().message);
    if (const auto difference = compareFields(*message, wanted["fields"].toObject()); !difference.isEmpty())
        return difference + " of " + QString::fromStdString(std::string(messageName(message->type)));
    if (encode(*message) != bytes)
        return QString("written differently: %1").arg(QString::fromLatin1(wireToHex(encode(*message))));
    return {};
}

QString checkLayer(std::string_view bytes, const QJsonObject& wanted);

QString checkCompound(std::string_view bytes, const QJsonObject& wanted)
{
    const auto parts = wanted["parts"].toArray();
    const auto unpacked = unpack(bytes);
    if (!unpacked.complaints.empty() || unpacked.messages.size() != size_t(parts.size()))
        return "compound not taken apart";
    for (qsizetype i = 0; i < parts.size(); ++i) {
        if (const auto problem = checkLayer(unpacked.messages[size_t(i)], parts[i].toObject()); !problem.isEmpty())
            return QString("part %1: %2").arg(i).arg(problem);
    }
    return makeCompound(unpacked.messages) == bytes ? QString() : "compound written differently";
}

QString checkCompressed(std::string_view bytes, const QJsonObject& wanted)
{
    const auto packed = decode<Compressed>(bytes.substr(1));
    if (!packed)
        return QString::fromStdString(packed.error().message);
    const auto plain = decompress(*packed, limits::decompressedStream);
    if (!plain || *plain != wireFromHex(wanted["plain_hex"].toString()))
        return "decompressed differently";
    // One record was written by hand with bin and str types, to show that they are taken; its LZW is Go's all the same.
    const bool oldDialect = bytes.substr(0, 7) ==
        std::string_view("\x09\x82\xa4"
                         "Algo",
            7);
    if (oldDialect ? compress(*plain) != bytes : lzwCompress(*plain) != packed->buffer)
        return "compressed differently";
    return checkLayer(*plain, wanted["inner"].toObject());
}

/// One datagram, layer by layer from the outside.
QString checkLayer(std::string_view bytes, const QJsonObject& wanted)
{
    const auto type = wanted["type"].toString();
    if (type == "hasCrc") {
        if (withCrc(bytes.substr(5)) != bytes)
            return "checksum written differently";
        return checkLayer(bytes.substr(5), wanted["inner"].toObject());
    }
    if (type == "compress")
        return checkCompressed(bytes, wanted);
    if (type == "compound")
        return checkCompound(bytes, wanted);
    if (type == "ping")
        return checkMessage<Ping>(bytes, wanted);
    if (type == "indirectPing")
        return checkMessage<IndirectPing>(bytes, wanted);
    if (type == "ack")
        return checkMessage<Ack>(bytes, wanted);
    if (type == "nack")
        return checkMessage<Nack>(bytes, wanted);
    if (type == "suspect")
        return checkMessage<Suspect>(bytes, wanted);
    if (type == "alive")
        return checkMessage<Alive>(bytes, wanted);
    if (type == "dead")
        return checkMessage<Dead>(bytes, wanted);
    if (type == "user")
        return static_cast<MessageType>(bytes.front()) == MessageType::User ? QString() : "not a user message";
    return "unknown type in the vectors: " + type;
}

QString checkPushPull(const PushPull& state, const QJsonObject& wanted)
{
    const auto nodes = wanted["nodes"].toArray();
    if (state.join != wanted["fields"].toObject()["Join"].toBool() || state.nodes.size() != size_t(nodes.size()))
        return "header of the push/pull message";
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        const auto difference = compareFields(state.nodes[size_t(i)], nodes[i].toObject());
        if (!difference.isEmpty())
            return QString("node %1, %2").arg(i).arg(difference);
    }
    return state.userState == wireFromHex(wanted["user_state_hex"].toString()) ? QString() : "user state";
}

struct StreamCheck {
    QJsonObject wanted;

    QString operator()(const PushPull& state) const { return checkPushPull(state, wanted); }
    QString operator()(const UserMessage& message) const
    {
        const auto length = wanted["fields"].toObject()["UserMsgLen"].toInteger();
        return message.payload.size() == size_t(length) ? QString() : "length of user message";
    }
    template <class Message> QString operator()(const Message& message) const
    {
        return compareFields(message, wanted["fields"].toObject());
    }
};

std::string writeAgain(const StreamMessage& message)
{
    return std::visit(
        [](const auto& m) {
            if constexpr (std::is_same_v<std::remove_cvref_t<decltype(m)>, UserMessage>)
                return encodeForStream(m);
            else
                return encode(m);
        },
        message);
}

} // namespace

class WireVectorTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (!test::vectors::available())
            QSKIP("no vectors: set HALAB_VECTORS");
    }

    void captured_data()
    {
        QTest::addColumn<QJsonObject>("record");
        const auto lines = QByteArray::fromStdString(test::vectors::read("memberlist.jsonl")).split('\n');
        for (const auto& line : lines) {
            if (line.trimmed().isEmpty())
                continue;
            const auto record = QJsonDocument::fromJson(line).object();
            const auto name = QString("%1 %2").arg(record["id"].toInt()).arg(record["kind"].toString());
            QTest::newRow(qPrintable(name)) << record;
        }
    }

    void captured()
    {
        QFETCH(QJsonObject, record);
        const auto bytes = wireFromHex(record["hex"].toString());
        const auto wanted = record["decoded"].toObject();
        if (record["transport"].toString() == "udp") {
            QCOMPARE(checkLayer(bytes, wanted), QString());
            QVERIFY(unpack(bytes).complaints.empty());
        } else {
            stream(bytes, wanted);
        }
    }

    void allRecordsAreThere()
    {
        QVERIFY(QByteArray::fromStdString(test::vectors::read("memberlist.jsonl")).count('\n') > 50);
    }

    void lzw()
    {
        const auto text = QByteArray::fromStdString(test::vectors::read("alertmanager/lzw_lsb8.txt"));
        int pairs = 0;
        for (const auto& line : text.split('\n')) {
            const auto blank = line.indexOf(' ');
            if (line.startsWith('#') || blank < 0)
                continue;
            const auto plain = wireFromHex(line.left(blank)), packed = wireFromHex(line.mid(blank + 1));
            QVERIFY2(lzwCompress(plain) == packed, qPrintable(QString("%1 bytes").arg(plain.size())));
            const auto back = lzwDecompress(packed, plain.size());
            QVERIFY(back && *back == plain);
            ++pairs;
        }
        QVERIFY(pairs > 0);
    }

private:
    /// The bytes of one side of a connection: as one piece and byte by byte, and written again.
    static void stream(const std::string& bytes, const QJsonObject& wanted)
    {
        StreamReader whole;
        const auto message = whole.feed(bytes);
        QVERIFY2(message && *message, message ? "incomplete" : message.error().message.c_str());

        StreamReader dripping;
        for (std::size_t i = 0; i + 1 < bytes.size(); ++i) {
            const auto early = dripping.feed(std::string_view(bytes).substr(i, 1));
            QVERIFY2(early && !*early, "a message before its last byte");
        }
        const auto last = dripping.feed(std::string_view(bytes).substr(bytes.size() - 1));
        QVERIFY(last && *last && **last == **message);

        const bool packed = wanted["type"].toString() == "compress";
        const auto inner = packed ? wanted["inner"].toObject() : wanted;
        QCOMPARE(std::visit(StreamCheck{inner}, **message), QString());
        const auto plain = writeAgain(**message);
        QCOMPARE(wireToHex(packed ? compress(plain) : plain), wireToHex(bytes));
    }
};

} // namespace halab::memberlist::wire

using halab::memberlist::wire::WireVectorTest;
HALAB_TEST(WireVectorTest, "wire_vector")
#include "wire_vector_test.moc"
