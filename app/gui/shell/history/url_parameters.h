#pragma once

// Parses and formats the query of the web page's URL, such as ?lab=silence-sync&language=de. The functions have no side
// effects. An invalid parameter is ignored with a warning. Tracking parameters such as utm_source are dropped silently.

#include <QMap>
#include <QString>
#include <QStringList>

namespace halab::app {

/// The languages, labs and timing presets that URL parameters may select. The available values depend on the
/// installation.
struct UrlParameterChoices {
    QStringList languages; ///< The codes of the UI languages that a URL parameter may select.
    /// Maps each lab ID to the names of the lab's timing presets, such as "workshop".
    QMap<QString, QStringList> timingsByLab = {};
    QMap<QString, QString> labIdsByFolder = {}; ///< Maps lower-case folder names to lab IDs.
};

/// The validated parameters of the page's URL. A string is empty if its parameter is absent or invalid.
struct UrlParameters {
    QString lab;
    QString page; ///< The page to open: "clusters", "cluster" or "own-lab", or with a lab "board".
    QString language, theme, timing, speed;
    /// Join code or address of a class.
    QString classAddress;
    bool embed = false;
    QStringList warnings; ///< One message per ignored parameter, in the current UI language.
};

inline constexpr int urlParametersMax = 40, urlParameterLengthMax = 300;

/// Parses `query`, which is percent-encoded and has no leading "?".
UrlParameters parseUrlParameters(const QString& query, const UrlParameterChoices& choices);
/// Formats the parameters as a query string. Ignored parameters are left out.
QString formatUrlParameters(const UrlParameters& parameters);

} // namespace halab::app
