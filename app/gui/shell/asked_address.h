#pragma once

// Parses and formats the query of the web page's URL, such as ?lab=silence-sync&language=de. The functions have no side
// effects. Each invalid parameter is ignored and produces a warning.

#include <QMap>
#include <QString>
#include <QStringList>

namespace halab::app {

/// The valid values of the URL parameters that depend on the installation.
struct AddressChoices {
    QStringList languages; ///< Language codes.
    QMap<QString, QStringList> labs = {}; ///< Maps each lab ID to the lab's timings.
    QMap<QString, QString> folders = {}; ///< Maps lower-case folder names to lab IDs.
};

/// The validated parameters of the page's URL. A string is empty if its parameter is absent or invalid.
struct AskedAddress {
    QString lab;
    QString page; ///< "clusters", "cluster" or "own-lab": the pages that have no lab ID.
    QString language, theme, timing, speed;
    /// Join code or address of a class.
    QString classPlace;
    bool embed = false;
    QStringList ignored; ///< One message per ignored parameter, in the current UI language.
};

inline constexpr int parametersMax = 40, parameterLettersMax = 300;

/// Parses `query`, which is percent-encoded and has no leading "?".
AskedAddress readAddress(const QString& query, const AddressChoices& choices);
/// Formats the parameters as a query string. Ignored parameters are left out.
QString queryOf(const AskedAddress& asked);

} // namespace halab::app
