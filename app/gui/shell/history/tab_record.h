#pragma once

// Reads and writes structured, compressed values in the browser tab's storage.

#include "gui/kit/platform/tab_storage.h"

#include <QCborMap>

namespace halab::app {

/// Returns an empty map if nothing is stored under `key`.
inline QCborMap readTabRecord(const QString& key)
{
    const auto text = readTabStorage(key).toLatin1();
    return text.isEmpty() ? QCborMap() : QCborValue::fromCbor(qUncompress(QByteArray::fromBase64(text))).toMap();
}

/// Returns false if a reload will lose `record`.
inline bool writeTabRecord(const QString& key, const QCborMap& record)
{
    return writeTabStorage(key, QString::fromLatin1(qCompress(record.toCborValue().toCbor()).toBase64()));
}

} // namespace halab::app
