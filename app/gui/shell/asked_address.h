#pragma once

// What the address of the page asks for: ?lab=silence-sync&language=de. Pure: whatever is wrong in it is ignored, and
// has a sentence.

#include <QMap>
#include <QString>
#include <QStringList>

namespace halab::app {

/// What there is to ask for.
struct AddressChoices {
    QStringList languages; ///< their codes
    QMap<QString, QStringList> labs = {}; ///< by their ids, each with its timings
    QMap<QString, QString> folders = {}; ///< their ids by the names of their folders, in lower case
};

/// Empty: not asked for.
struct AskedAddress {
    QString lab;
    QString page; ///< "clusters", "cluster" or "own-lab": places that have no name of their own
    QString language, theme, timing, speed;
    QString classPlace;
    bool embed = false;
    QStringList ignored; ///< sentences, in the language that is spoken now
};

inline constexpr int parametersMax = 40, parameterLettersMax = 300;

/// `query` is encoded, without the ?.
AskedAddress readAddress(const QString& query, const AddressChoices& choices);
/// The same as a query again, without what was ignored.
QString queryOf(const AskedAddress& asked);

} // namespace halab::app
