#include "support/registry.h"

#ifdef HALAB_GUI_TESTS
#include "app/model_tester.h"

#include <QApplication>
#else
#include <QCoreApplication>
#endif

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTemporaryFile>

#include <cstdio>

namespace halab::test {

std::map<std::string, Factory>& registry()
{
    static std::map<std::string, Factory> classes;
    return classes;
}

} // namespace halab::test

namespace {

constexpr int skippedCode = 77; ///< ctest then says "Skipped" (cmake/HalabTests.cmake)

/// Whether QtTest's report shows a skip, and no test function that passed. QtTest itself calls that a success.
bool ranNothing(const QString& report)
{
    static const QRegularExpression passed(
        R"(^(PASS |XFAIL)  : \S+::(?!initTestCase\(|cleanupTestCase\())", QRegularExpression::MultilineOption);
    return report.contains("\nSKIP   : ") && !report.contains(passed);
}

/// QtTest takes a second report only beside those that are asked for as `-o FILE,FORMAT`.
QStringList withReport(QStringList arguments, const QString& file)
{
    static const QRegularExpression format("^-(txt|csv|xml|lightxml|junitxml|teamcity|tap)$");
    QString output = "-", kind = "txt";
    if (const auto at = arguments.indexOf(format); at > 0)
        kind = arguments.takeAt(at).mid(1);
    if (const auto at = arguments.indexOf("-o"); at > 0 && at + 1 < arguments.size()) {
        arguments.removeAt(at);
        output = arguments.takeAt(at);
    }
    return arguments << "-o" << (output.contains(',') ? output : output + "," + kind) << "-o" << file + ",txt";
}

} // namespace

int main(int argc, char** argv)
{
    // No test sees or changes the labs that the user has written or was sent.
    const QTemporaryDir data;
    qputenv("XDG_DATA_HOME", data.path().toLocal8Bit());
    qputenv("HALAB_OWN_LABS", data.filePath("own-labs").toLocal8Bit());
#ifdef HALAB_GUI_TESTS
    QApplication app(argc, argv);
    halab::test::installModelTesters(app);
#else
    QCoreApplication app(argc, argv);
#endif
    const auto& classes = halab::test::registry();
    const std::string wanted = argc > 1 && argv[1][0] != '-' ? argv[1] : "";
    if (!wanted.empty() && !classes.contains(wanted)) {
        std::fprintf(stderr, "no test class named '%s' in this executable\n", wanted.c_str());
        return 2;
    }
    int failures = 0;
    bool hasRun = false;
    for (const auto& [name, make] : classes) {
        if (!wanted.empty() && name != wanted)
            continue;
        QStringList arguments{QString::fromLocal8Bit(argv[0])};
        for (int i = wanted.empty() ? 1 : 2; i < argc; ++i)
            arguments << QString::fromLocal8Bit(argv[i]);
        const auto test = make();
        QTemporaryFile report;
        if (!report.open())
            qFatal("cannot write %s", qPrintable(report.fileTemplate()));
        failures += QTest::qExec(test.get(), withReport(arguments, report.fileName())) != 0;
        hasRun = hasRun || !ranNothing(QString::fromUtf8(report.readAll()));
    }
    return failures > 0 ? 1 : hasRun ? 0 : skippedCode;
}
