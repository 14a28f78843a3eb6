#pragma once

// The keys that the two servers' files may have, by the block in which they stand, with what they mean.

#include "base/time.h"
#include "exercise/node_state.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

struct KnownKey {
    enum class Value {
        Text,
        Duration,
        YesNo,
        Number,
        Address,
        Url,
        Label,
        Labels,
        Receiver,
        File,
        Action,
        Block,
        List
    };

    QString key;
    Value value = Value::Text;
    QString about;
    QString block{}; ///< what stands below it
    bool isList = false;

    bool opens() const { return isList || value == Value::Block || value == Value::Labels; }
};

/// `path`: the keys around the place, from outside in. Empty where any key may stand, or none is known.
QList<KnownKey> knownKeys(lab::NodeKind kind, bool isMain, const QStringList& path);
/// The last key of the path itself; its key is empty where it is unknown.
KnownKey knownKey(lab::NodeKind kind, bool isMain, const QStringList& path);

QString valueName(KnownKey::Value value); ///< "duration"

} // namespace halab::app
